package io.millrace.feature.schedules.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the pending records of a schedule topic. */
@Command(
        name = "describe",
        description = "List the pending records of a schedule topic, in the order of their due times.")
final class ScheduleDescribeCommand implements Callable<Integer> {
    private static final int PAGE_RECORDS = 1_000;

    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Parameters(paramLabel = "TOPIC", description = "The schedule topic.")
    private String topic = "";

    @Option(
            names = "--from",
            paramLabel = "time",
            description = "Earliest due time: RFC 3339, or milliseconds since the epoch.")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "time", description = "Latest due time, in the same format.")
    private Optional<String> to = Optional.empty();

    @Option(names = "--id", paramLabel = "id", description = "Show only the record with this schedule-id.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "n",
            defaultValue = "100",
            description = "Maximum number of records. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    ScheduleDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw CommandFailure.usage("--limit must be at least 1.");
        }
        Table table = new Table("due", "partition", "offset", "id", "repeats");
        String filter = parameter("from", from) + parameter("to", to) + parameter("id", id);
        Optional<String> cursor = Optional.empty();
        int listed = 0;
        do {
            JsonObject page = options.httpClient()
                    .withTimeout(ScheduleCommand.TIMEOUT)
                    .get(ScheduleCommand.path(topic) + "?limit=" + Math.min(PAGE_RECORDS, limit - listed) + filter
                            + parameter("cursor", cursor));
            for (JsonObject record : ScheduleCommand.objects(page, "records")) {
                table.row(
                        ScheduleCommand.time(record.getLong("due_ms")),
                        record.getInteger("partition"),
                        record.getLong("offset"),
                        ScheduleCommand.text(record, "id"),
                        ScheduleCommand.text(record, "repeats"));
                listed++;
            }
            cursor = Optional.ofNullable(page.getString("cursor"));
        } while (cursor.isPresent() && listed < limit);
        table.print(console);
        if (cursor.isPresent()) {
            console.printErr("More records are pending. Raise --limit, or select a period with --from and --to.");
        }
        return ExitCode.OK;
    }

    private static String parameter(String name, Optional<String> value) {
        return value.map(text -> "&" + name + "=" + BrokerHttpClient.urlEncode(text))
                .orElse("");
    }
}
