package io.millrace.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Confirms an irreversible operation: shows the plan, then accepts only an explicit yes. */
final class Confirmation {
    private static final int MAX_ANSWER_BYTES = 64;

    private Confirmation() {}

    /**
     * Returns if the user confirms, with {@code --yes} or at the prompt.
     *
     * @throws CommandFailure on any other answer or none; the caller must then change nothing
     */
    static void require(Console console, List<String> plan, boolean agreedInAdvance) throws IOException {
        plan.forEach(console::printErr);
        if (agreedInAdvance) {
            return;
        }
        console.prompt("Type yes to continue: ");
        String answer = firstLine(console);
        if (!answer.strip().toLowerCase(Locale.ROOT).equals("yes")) {
            String why = answer.isEmpty()
                    ? "no confirmation was given. Use --yes to skip the prompt"
                    : "the answer was not yes";
            throw CommandFailure.failed("Nothing was changed: " + why + ".");
        }
    }

    private static String firstLine(Console console) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = console.in().read();
        while (next >= 0 && next != '\n' && line.size() < MAX_ANSWER_BYTES) {
            line.write(next);
            next = console.in().read();
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
