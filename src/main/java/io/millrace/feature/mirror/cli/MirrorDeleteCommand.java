package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.mirror.http.LinkStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a link. */
@Command(
        name = "delete",
        description = "Delete a link whose mirror topics are all promoted or deleted. Prompts for confirmation.")
final class MirrorDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "link", description = "Link name.")
    private String name = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        LinkStatus link = linkClient.describe(linkClient.name(Optional.of(name)));
        linkClient.delete(name, true);
        List<String> plan = new ArrayList<>(MirrorDescribeCommand.errors(link, "left_behind"));
        plan.add("The address and credentials of " + link.settings().source() + " will be deleted. "
                + DisplayFormat.count(link.promotedTopics(), "promoted topic") + " will be kept.");
        plan.add("The source will no longer be checked for records that were written after the cut-over.");
        change.confirm(console, plan, "link " + name, () -> linkClient.identities(name, List.of("*")));
        linkClient.delete(name, false);
        console.printErr("Deleted link " + name + ". Its topics were kept.");
        return ExitCode.OK;
    }
}
