package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExecuteOption;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.model.DiscardResult;
import io.millrace.feature.queues.http.model.DlqSelection;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Marks DLQ records as resolved without redriving them. */
@Command(
        name = "discard",
        description = {
            "Mark DLQ records as resolved without redriving them. The records stay in the DLQ topic.",
            "Without --execute, only counts the matching records."
        })
final class DeadLetterDiscardCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private HttpOption http = new HttpOption();

    @Mixin
    private DeadLetterOptions selection = new DeadLetterOptions();

    @Mixin
    private ExecuteOption execute = new ExecuteOption();

    DeadLetterDiscardCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        String path = HttpOption.path(selection.topic(), "/discard" + (execute.enabled() ? "" : "?dry_run=true"));
        long count = 0;
        DiscardResult latest;
        do { // The broker limits the work per request.
            DlqSelection remaining = selection.toRequest(false, count);
            latest = http.node().post(path, remaining, DiscardResult.class);
            count += latest.records();
        } while (execute.enabled() && !latest.complete());
        json.print(
                console,
                new DiscardResult(!execute.enabled(), count, latest.complete(), latest.endOffsets(), null),
                this::print);
        return ExitCode.OK;
    }

    private void print(DiscardResult result) {
        if (result.records() == 0) {
            console.printlnAndFlush(selection.noneOpen());
            return;
        }
        String records = (result.complete() ? "" : "More than ") + DisplayFormat.count(result.records(), "record");
        console.printlnAndFlush(
                execute.enabled()
                        ? "Discarded " + records + "."
                        : records + " would be discarded. " + execute.hint(selection.boundsOf(result.endOffsets())));
    }
}
