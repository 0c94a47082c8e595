package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.iceberg.http.TableDetails;
import io.millrace.feature.iceberg.http.TableRetry;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Retries the translation of rejected records. */
@Command(
        name = "retry",
        description = "Convert rejected records again, for example after their schema has been registered."
                + " Exits with 1 if any are still rejected.")
final class TableRetryCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "table", description = "Name of the topic.")
    private String name = "";

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TableRetryCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (change.dryRun()) {
            long rejected = options.httpClient()
                    .get(TableCommand.path(name), TableDetails.class)
                    .summary()
                    .rejected();
            change.stopIfDryRun(
                    "Convert " + DisplayFormat.count(rejected, "rejected record") + " of table " + name + " again.");
        }
        TableRetry done = options.httpClient().post(TableCommand.path(name) + "/retry", Map.of(), TableRetry.class);
        json.print(console, done, this::print);
        return done.rejected() != null && done.rejected() > 0 ? ExitCode.FAILED : ExitCode.OK;
    }

    private void print(TableRetry done) {
        long before = done.rejectedBefore();
        if (before == 0) {
            console.printlnAndFlush("Nothing to do: table " + name + " has no rejected records.");
        } else if (done.rejected() == null) {
            console.printlnAndFlush("The retry continues in the background. Run 'millrace table describe " + name
                    + "' to check progress.");
        } else {
            long left = done.rejected();
            console.printlnAndFlush("Added " + DisplayFormat.count(before - left, "record") + " to the table; "
                    + DisplayFormat.count(left, "record") + " still rejected.");
        }
    }
}
