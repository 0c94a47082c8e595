package io.millrace.feature.schedules.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleCancellation;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleCancellation.Canceled;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cancels a pending record. */
@Command(name = "cancel", description = "Cancel a pending record by its schedule-id, or by its partition and offset.")
final class ScheduleCancelCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "TOPIC", description = "The schedule topic.")
    private String topic = "";

    @Option(
            names = "--id",
            paramLabel = "id",
            description = "The record's schedule-id. It is canceled in every partition.")
    private Optional<String> id = Optional.empty();

    @Option(names = "--partition", paramLabel = "n", description = "The record's partition.")
    private Optional<Integer> partition = Optional.empty();

    @Option(names = "--offset", paramLabel = "n", description = "The record's offset.")
    private Optional<Long> offset = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ScheduleCancelCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (partition.isPresent() != offset.isPresent() || id.isPresent() == offset.isPresent()) {
            throw CommandFailure.usage("Specify either --id, or both --partition and --offset.");
        }
        String selector = id.map(name -> "?id=" + BrokerHttpClient.urlEncode(name) + "&")
                .orElseGet(() -> "/" + partition.orElseThrow() + "/" + offset.orElseThrow() + "?");
        ScheduleCancellation response = options.httpClient()
                .withTimeout(ScheduleCommand.TIMEOUT)
                .delete(ScheduleCommand.path(topic) + selector + change.dryRunParameter(), ScheduleCancellation.class);
        json.print(console, response, this::print);
        return ExitCode.OK;
    }

    private void print(ScheduleCancellation cancellation) {
        for (Canceled record : cancellation.canceled()) {
            console.println((change.dryRun() ? "Would cancel" : "Canceled") + " offset " + record.offset() + " of "
                    + topic + "-"
                    + record.partition() + ", which was due at "
                    + ScheduleCommand.time(record.dueMs()) + ".");
        }
    }
}
