package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.mirror.http.LinkPlan;
import io.millrace.feature.mirror.http.NewLink;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates a link and starts mirroring topics from another cluster. */
@Command(
        name = "create",
        description = {
            "Create a link that mirrors topics from another cluster. Prompts for confirmation.",
            "  millrace mirror create west --from kafka.west.example:9092 --topics 'orders*'",
            "Mirror topics have the same offsets as their source, and are read-only until they are promoted."
        })
final class MirrorCreateCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "link", description = "Name for the new link.")
    private String name = "";

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    MirrorCreateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        NewLink link = source.link(name, false);
        LinkPlan found = linkClient.plan(link);
        List<String> plan = SourcePlan.of(found).lines(link);
        if (change.dryRun()) {
            json.print(console, found, result -> plan.forEach(console::printErr));
            return ExitCode.OK;
        }
        change.confirm(console, plan);
        linkClient.create(link);
        json.print(
                console,
                found,
                result -> console.printErr(
                        "Created link " + name + ". Run 'millrace mirror describe " + name + "' to see its progress."));
        return ExitCode.OK;
    }
}
