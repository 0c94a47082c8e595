package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Wording;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends a link. */
@Command(
        name = "delete",
        description = "Forget the way to another cluster, once nothing is copied from it any more, after asking.")
final class MirrorDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "link", description = "Name of the link.")
    private String name = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        Links links = new Links(options.node());
        JsonObject link = links.one(links.name(Optional.of(name)));
        if (link.getLong("following") == 0) { // Otherwise it is refused, and there is nothing to ask.
            List<String> plan = new ArrayList<>(MirrorDescribeCommand.troubles(link, "left_behind"));
            plan.add("To be forgotten here: the address and the login of " + link.getString("source") + ". "
                    + Wording.count(link.getLong("own"), "topic") + " that came from there stay as they are.");
            plan.add("The source is then no longer checked for records that were written after the cut-over.");
            Confirmation.require(console, plan, yes);
        }
        links.delete(name);
        console.note("The link " + name + " is gone; topics that came by it stay.");
        return ExitCode.OK;
    }
}
