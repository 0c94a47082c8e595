package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.model.RedriveStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Cancels the redrive of a DLQ topic. */
@Command(
        name = "cancel",
        description = "Cancel a running redrive. Records that were already redriven are not affected.")
final class DeadLetterCancelCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private HttpOption http = new HttpOption();

    @Parameters(paramLabel = "topic", description = "Name of the DLQ topic.")
    private String topic = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    DeadLetterCancelCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        RedriveStatus status =
                http.node().delete(HttpOption.path(topic, "/redrive?" + change.dryRunParameter()), RedriveStatus.class);
        json.print(console, status, this::print);
        if (change.dryRun() && !json.enabled()) {
            change.stopIfDryRun("Cancel the redrive if it is running.");
        }
        return ExitCode.OK;
    }

    private void print(RedriveStatus status) {
        console.printlnAndFlush(
                status.task() == null
                        ? "No redrive has been started for " + topic + "."
                        : "The redrive of " + topic + " is " + status.state() + ", with "
                                + DisplayFormat.count(status.task().redriven(), "record") + " redriven.");
    }
}
