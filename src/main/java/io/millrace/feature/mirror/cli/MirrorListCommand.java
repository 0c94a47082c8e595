package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.mirror.http.LinkList;
import io.millrace.feature.mirror.http.LinkStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the links to other clusters. */
@Command(name = "list", description = "List the links to source clusters, with their replication lag.")
final class MirrorListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    MirrorListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkList overview = new LinkClient(options.httpClient()).overview();
        json.print(console, overview, this::print);
        CommandFailure.requireAllResponded(overview.unresponsiveBrokers());
        return ExitCode.OK;
    }

    private void print(LinkList overview) {
        Table table = new Table("link", "source", "mirroring", "promoted", "lag", "time lag", "errors", "state");
        for (LinkStatus link : overview.mirrors()) {
            boolean promoted = link.mirroringTopics() == 0 && link.promotedTopics() > 0;
            table.row(
                    link.settings().name(),
                    link.settings().source(),
                    link.mirroringTopics(),
                    link.promotedTopics(),
                    promoted ? "-" : MirrorDescribeCommand.formatRecordLag(link),
                    promoted ? "-" : MirrorDescribeCommand.formatTimeLag(link),
                    link.errors().size() + link.stalledPartitions(),
                    link.settings().paused() ? "paused" : "running");
        }
        table.print(console);
    }
}
