package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the links to other clusters. */
@Command(
        name = "list",
        description = "List the clusters that topics are copied from, and how far behind the copies are.")
final class MirrorListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Table table =
                new Table("link", "source", "copied", "promoted", "records behind", "time behind", "troubles", "state");
        for (JsonObject link : new Links(options.node()).all()) {
            table.row(
                    link.getString("name"),
                    link.getString("source"),
                    link.getLong("following"),
                    link.getLong("own"),
                    MirrorDescribeCommand.recordsBehind(link),
                    Spans.behind(link.getLong("ms_behind")),
                    link.getJsonArray("troubles").size(),
                    link.getBoolean("paused", false) ? "paused" : "running");
        }
        table.print(console);
        return ExitCode.OK;
    }
}
