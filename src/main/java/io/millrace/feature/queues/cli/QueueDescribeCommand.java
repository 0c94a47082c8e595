package io.millrace.feature.queues.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.http.admin.QueueDescription;
import io.millrace.feature.queues.http.admin.QueueSummary;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the settings of a queue and the number of its jobs. */
@Command(name = "describe", description = "Show a queue's settings and the number of jobs in each state.")
final class QueueDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Parameters(paramLabel = "queue", description = "Name of the queue.")
    private String name = "";

    QueueDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        json.print(console, http.httpClient().get(QueueCommand.path(name), QueueDescription.class), this::print);
        return ExitCode.OK;
    }

    private void print(QueueDescription queue) {
        QueueDescription.Policy policy = queue.policy();
        if (policy != null) {
            line("Attempts", Integer.toString(policy.attempts()));
            line(
                    "Backoff",
                    policy.backoffMs() == 0
                            ? "none"
                            : Amounts.duration(policy.backoffMs()) + ", at most "
                                    + Amounts.duration(policy.maxBackoffMs()));
            line("Lock", Amounts.duration(policy.lockMs()));
            line("Order", policy.orderedByKey() ? "by key" : "none");
            line(
                    "Transactions",
                    policy.readCommitted() ? "only committed jobs are delivered" : "aborted jobs are delivered too");
            line("Failed jobs", policy.keepsFailedJobs() ? "kept" : "dropped");
        }
        line(
                "Retention",
                queue.topics().stream().allMatch(QueueSummary::retentionHold)
                        ? "waits for unfinished jobs"
                        : "can delete unfinished jobs");
        console.println("");
        QueueListCommand.print(console, queue.topics());
    }

    private void line(String label, String value) {
        console.println(String.format(Locale.ROOT, "%-14s%s", label + ":", value));
    }
}
