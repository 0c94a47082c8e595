package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
    private HttpOption http = new HttpOption();

    @Mixin
    private DeadLetterOptions selection = new DeadLetterOptions();

    @Option(names = "--execute", description = "Discard the records. Without this option, the command is a dry run.")
    private boolean execute;

    DeadLetterDiscardCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        String path = HttpOption.path(selection.topic(), "/discard" + (execute ? "" : "?dry_run=true"));
        JsonObject wish = selection.toJson();
        JsonObject done = http.node().post(path, wish);
        long count = done.getLong("letters");
        while (execute && !done.getBoolean("complete", true)) { // The broker limits the work per request.
            if (wish.containsKey("max")) {
                wish.put("max", wish.getLong("max") - done.getLong("letters"));
            }
            done = http.node().post(path, wish);
            count += done.getLong("letters");
        }
        if (count == 0) {
            console.printlnAndFlush(selection.noneOpen());
            return ExitCode.OK;
        }
        String letters = (done.getBoolean("complete", true) ? "" : "More than ") + DisplayFormat.count(count, "record");
        console.printlnAndFlush(
                execute
                        ? "Discarded " + letters + "."
                        : letters + " would be discarded. Add --execute to discard them.");
        return ExitCode.OK;
    }
}
