package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Retries the translation of rejected records. */
@Command(
        name = "retry",
        description = "Convert rejected records again, for example after their schema has been registered.")
final class TableRetryCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "table", description = "Name of the topic.")
    private String name = "";

    @Mixin
    private NodeOptions options = new NodeOptions();

    TableRetryCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject done = options.httpClient().post(TableCommand.path(name) + "/retry", new JsonObject());
        long before = done.getLong("rejected_before");
        if (before == 0) {
            console.printlnAndFlush("Nothing to do: table " + name + " has no rejected records.");
        } else if (done.getString("state").equals("running")) {
            console.printlnAndFlush("The retry continues in the background. Run 'millrace table describe " + name
                    + "' to check progress.");
        } else {
            long left = done.getLong("rejected");
            console.printlnAndFlush("Added " + DisplayFormat.count(before - left, "record") + " to the table; "
                    + DisplayFormat.count(left, "record") + " still rejected.");
        }
        return ExitCode.OK;
    }
}
