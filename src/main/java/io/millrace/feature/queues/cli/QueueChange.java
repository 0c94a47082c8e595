package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.admin.QueuePlan;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** The options of a command that changes a queue, and the steps from its plan to its result. Confined to its command. */
final class QueueChange {
    @Mixin
    private ChangeOptions change = new ChangeOptions();

    /** Sends the request of a change. */
    @FunctionalInterface
    interface Request {
        QueuePlan send(boolean dryRun) throws InterruptedException;
    }

    /** @param result describes a plan that has been carried out */
    void run(Console console, JsonOption json, Request request, Function<QueuePlan, String> result)
            throws InterruptedException, IOException {
        QueuePlan plan = request.send(true);
        if (change.dryRun() && json.enabled()) {
            console.printJson(plan);
            return;
        }
        if (plan.needsConfirmation()) {
            change.confirm(console, lines(plan));
            if (change.prompts() && plan.deletedTopics().contains(plan.name())) {
                QueuePlan current = request.send(true);
                if (!current.notes().equals(plan.notes())) { // They count the unfinished jobs.
                    change.confirmLaterRecords(console, lines(current));
                }
            }
        } else {
            change.stopIfDryRun(lines(plan));
            plan.notes().forEach(console::printErr);
        }
        json.print(console, request.send(false), done -> console.println(result.apply(done)));
    }

    private static List<String> lines(QueuePlan plan) {
        return Stream.concat(plan.changes().stream(), plan.notes().stream()).toList();
    }
}
