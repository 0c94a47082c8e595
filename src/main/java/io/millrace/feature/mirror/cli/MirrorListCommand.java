package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the links to other clusters. */
@Command(name = "list", description = "List the links to source clusters, with their replication lag.")
final class MirrorListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Table table = new Table("link", "source", "mirroring", "promoted", "lag", "time lag", "errors", "state");
        JsonObject overview = new LinkClient(options.httpClient()).overview();
        for (JsonObject link : LinkClient.objects(overview.getJsonArray("mirrors"))) {
            boolean promoted = link.getLong("following") == 0 && link.getLong("own") > 0;
            table.row(
                    link.getString("name"),
                    link.getString("source"),
                    link.getLong("following"),
                    link.getLong("own"),
                    promoted ? "-" : MirrorDescribeCommand.formatRecordLag(link),
                    promoted ? "-" : MirrorDescribeCommand.formatTimeLag(link),
                    link.getJsonArray("troubles").size() + link.getLong("stalled_partitions", 0L),
                    link.getBoolean("paused", false) ? "paused" : "running");
        }
        table.print(console);
        MirrorDescribeCommand.missingBrokersWarning(overview).ifPresent(console::printErr);
        return ExitCode.OK;
    }
}
