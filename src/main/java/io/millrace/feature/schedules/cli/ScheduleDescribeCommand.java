package io.millrace.feature.schedules.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import io.millrace.feature.schedules.http.ScheduleJson.PendingPage;
import io.millrace.feature.schedules.http.ScheduleJson.PendingRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Lists the pending records of a schedule topic. */
@Command(
        name = "describe",
        description = "List the pending records of a schedule topic, in the order of their due times.")
final class ScheduleDescribeCommand implements Callable<Integer> {
    private static final int PAGE_RECORDS = 1_000;

    private final Console console;
    private final Clock clock;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "TOPIC", description = "The schedule topic.")
    private String topic = "";

    @Option(
            names = "--from",
            paramLabel = "time",
            description =
                    "Earliest due time: a duration from now such as 1h, a date or time such as 2030-01-31T09:00:00Z, or epoch milliseconds.")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "time", description = "Latest due time, in the same format.")
    private Optional<String> to = Optional.empty();

    @Option(names = "--id", paramLabel = "id", description = "Show only the record with this schedule-id.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--search",
            paramLabel = "text",
            description = "Show only records whose key, value or headers contain this text.")
    private Optional<String> search = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "n",
            defaultValue = "100",
            description = "Maximum number of records. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    ScheduleDescribeCommand(Console console, Clock clock) {
        this.clock = clock;
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw CommandFailure.usage("--limit must be at least 1.");
        }
        String filter = parameter("from", from.map(text -> dueTime("--from", text)))
                + parameter("to", to.map(text -> dueTime("--to", text)))
                + parameter("id", id)
                + parameter("search", search);
        Optional<String> cursor = Optional.empty();
        List<PendingRecord> listed = new ArrayList<>();
        do {
            PendingPage page = options.httpClient()
                    .withTimeout(ScheduleCommand.TIMEOUT)
                    .get(
                            ScheduleCommand.path(topic) + "?limit=" + Math.min(PAGE_RECORDS, limit - listed.size())
                                    + filter + parameter("cursor", cursor),
                            PendingPage.class);
            listed.addAll(page.records());
            cursor = Optional.ofNullable(page.cursor());
        } while (cursor.isPresent() && listed.size() < limit);
        json.print(console, new PendingPage(listed, cursor.orElse(null)), this::print);
        if (cursor.isPresent()) {
            console.printErr("More records are pending. Raise --limit, or select a period with --from and --to.");
        }
        return ExitCode.OK;
    }

    /** The broker checks a plain number, which is often in seconds by mistake. */
    private String dueTime(String option, String text) {
        try {
            return text.matches("\\d+")
                    ? text
                    : InstantText.future(text, clock.nowMs()).toString();
        } catch (TypeConversionException invalid) {
            throw CommandFailure.usage("Invalid value for option '" + option + "': " + invalid.getMessage(), invalid);
        }
    }

    private void print(PendingPage page) {
        Table table = new Table("due", "partition", "offset", "id", "repeats");
        for (PendingRecord record : page.records()) {
            table.row(
                    ScheduleCommand.time(record.dueMs()),
                    record.partition(),
                    record.offset(),
                    ScheduleCommand.text(record.id()),
                    ScheduleCommand.text(record.repeats()));
        }
        table.print(console);
    }

    private static String parameter(String name, Optional<String> value) {
        return value.map(text -> "&" + name + "=" + BrokerHttpClient.urlEncode(text))
                .orElse("");
    }
}
