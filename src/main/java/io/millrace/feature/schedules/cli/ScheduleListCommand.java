package io.millrace.feature.schedules.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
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

    ScheduleListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<JsonObject> topics = ScheduleCommand.objects(
                options.httpClient().withTimeout(ScheduleCommand.TIMEOUT).get("/admin/schedules"), "schedules");
        Table table = new Table("topic", "target", "pending", "next due", "overdue");
        for (JsonObject topic : topics) {
            long overdueSeconds = topic.getLong("overdue_ms") / 1_000;
            table.row(
                    topic.getString("topic"),
                    ScheduleCommand.text(topic, "target"),
                    topic.getLong("pending"),
                    ScheduleCommand.time(topic.getLong("next_due_ms")),
                    overdueSeconds == 0 ? "-" : overdueSeconds + " s");
        }
        table.print(console);
        topics.stream()
                .filter(topic -> topic.getString("error") != null)
                .forEach(topic ->
                        console.printErr(topic.getString("topic") + " is stalled: " + topic.getString("error")));
        List<String> incomplete = topics.stream()
                .filter(topic -> !topic.getBoolean("complete"))
                .map(topic -> topic.getString("topic"))
                .toList();
        if (!incomplete.isEmpty()) {
            throw CommandFailure.failed(
                    "The counts of " + DisplayFormat.names(incomplete)
                            + " are incomplete, because partitions are loading or have no reachable leader. See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }
}
