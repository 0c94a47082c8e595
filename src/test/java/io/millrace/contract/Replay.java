package io.millrace.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.contract.Script.Step;
import io.millrace.contract.StepRunner.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a file of calls, each followed by the indented facts that the previous release showed. docs/inside/tests.md describes the
 * format. Confined to the test's thread.
 */
final class Replay {
    private final Path file;
    private final Script script;
    private final List<String> given = new ArrayList<>();
    private int calls;

    Replay(String name, Script script) {
        this.file = Script.DIRECTORY.resolve("replay").resolve(name + ".txt");
        this.script = script;
    }

    /** Returns how the results differ from the recorded ones. When recording, replaces those instead. */
    List<String> run() throws IOException {
        boolean recording = Boolean.getBoolean(Script.RECORD_PROPERTY);
        List<String> lines = new ArrayList<>();
        List<String> differences = new ArrayList<>();
        for (Step step : Script.parse(file)) {
            lines.add(step.line());
            String[] words = step.line().split(" ", 2);
            switch (words[0]) {
                case "" -> given.clear();
                case "once" -> script.prepare(words[1]);
                case "given" -> given.add(words[1]);
                default -> {
                    Observation seen = call(step.line());
                    seen.facts().lines().forEach(fact -> lines.add(Script.INDENT + fact));
                    compare(recording ? seen.facts() : step.recorded(), seen)
                            .forEach(difference -> differences.add(step.line() + "\n  " + difference));
                }
            }
        }
        if (recording) {
            Files.write(file, lines);
        }
        return differences;
    }

    /** Each call has a new {@code $n}, so it finds only the resources that its own steps have created. */
    private Observation call(String line) throws IOException {
        script.with("n", Integer.toString(++calls));
        for (String step : given) {
            script.prepare(step);
        }
        return script.observe(line);
    }

    /** The first subject is the status and media type, or the exit code. */
    private List<String> compare(Facts recorded, Observation seen) {
        assertThat(recorded.isEmpty())
                .as("A call in %s has no recorded result. Run scripts/record-contract --release.", file)
                .isFalse();
        String outcome = recorded.subjects().get(0);
        return seen.succeeded() && seen.facts().subjects().contains(outcome)
                ? recorded.retypedIn(seen.facts())
                : List.of("expected success with " + outcome + ", but got "
                        + seen.excerpt().strip());
    }
}
