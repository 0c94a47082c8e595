package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.admin.QueuePlan;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of a command that changes a queue, and the steps from its plan to its result. Confined to its command. */
final class QueueChange {
    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation prompt.")
    private boolean yes;

    /** Sends the request of a change. */
    @FunctionalInterface
    interface Request {
        QueuePlan send(boolean dryRun) throws InterruptedException;
    }

    boolean isDryRun() {
        return dryRun;
    }

    void confirm(Console console, List<String> plan) throws IOException {
        Confirmation.require(console, plan, yes);
    }

    /** @param result describes a plan that has been carried out */
    void run(Console console, JsonOption json, Request request, Function<QueuePlan, String> result)
            throws InterruptedException, IOException {
        QueuePlan plan = request.send(true);
        List<String> lines =
                Stream.concat(plan.changes().stream(), plan.notes().stream()).toList();
        if (dryRun) {
            json.print(console, plan, shown -> lines.forEach(console::println));
            json.messages(console).println("Nothing was changed.");
            return;
        }
        if (plan.needsConfirmation()) {
            confirm(console, lines);
        } else {
            plan.notes().forEach(console::printErr);
        }
        json.print(console, request.send(false), done -> console.println(result.apply(done)));
    }
}
