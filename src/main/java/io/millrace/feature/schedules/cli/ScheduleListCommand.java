package io.millrace.feature.schedules.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleList;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleSummary;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the schedule topics. */
@Command(name = "list", description = "List schedule topics with their pending records and next due time.")
final class ScheduleListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    ScheduleListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        ScheduleList list =
                options.httpClient().withTimeout(ScheduleCommand.TIMEOUT).get("/admin/schedules", ScheduleList.class);
        List<ScheduleSummary> topics = list.schedules();
        Table table = new Table("topic", "target", "pending", "next due", "overdue");
        for (ScheduleSummary topic : topics) {
            long overdueSeconds = topic.overdueMs() / 1_000;
            table.row(
                    topic.topic(),
                    ScheduleCommand.text(topic.target()),
                    topic.pending(),
                    ScheduleCommand.time(topic.nextDueMs()),
                    overdueSeconds == 0 ? "-" : overdueSeconds + " s");
        }
        json.print(console, list, all -> table.print(console));
        topics.stream()
                .filter(topic -> topic.error() != null)
                .forEach(topic -> console.printErr(topic.topic() + " is stalled: " + topic.error()));
        List<String> incomplete = topics.stream()
                .filter(topic -> !topic.complete())
                .map(ScheduleSummary::topic)
                .toList();
        if (!incomplete.isEmpty()) {
            throw CommandFailure.failed(
                    "The counts of " + DisplayFormat.names(incomplete)
                            + " are incomplete, because partitions are loading or have no reachable leader. See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }
}
