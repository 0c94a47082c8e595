package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.http.NewLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Turns this cluster's topics into mirrors of the cluster that took over. */
@Command(
        name = "reverse",
        description = {
            "After a failover, convert this cluster's topics to mirrors of the cluster that took over."
                    + " Prompts for confirmation.",
            "  millrace mirror reverse west --from kafka.west.example:9092",
            "Records that were never mirrored to the new source are truncated from the logs, and saved in"
                    + " files next to them.",
            "Later, run 'mirror promote --all' to fail back without data loss."
        })
final class MirrorReverseCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(paramLabel = "link", description = "Name for the new link.")
    private String name = "";

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    MirrorReverseCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        NewLink link = source.link(name, true);
        SourcePlan found = SourcePlan.of(linkClient.plan(link));
        List<String> plan = new ArrayList<>();
        plan.add("Topics on this cluster will become read-only mirror topics.");
        plan.addAll(found.lines(link));
        if (found.isEmpty()) {
            plan.forEach(console::printErr);
            throw CommandFailure.failed("No topic can be mirrored from the new source. Nothing was changed.");
        }
        plan.add(found.describeTruncation());
        plan.add("Topic configs, group configs and committed offsets will be replaced with those of the new"
                + " source.");
        Set<Check> skipped = checks.skipped();
        change.confirm(
                console,
                plan,
                "the records to truncate",
                () -> SourcePlan.of(linkClient.plan(link)).describeTruncation());
        linkClient.create(link);
        new MigrationTable(console, clock, linkClient, name).awaitVerified(skipped);
        console.printErr(
                "The topics now mirror the new source. Run 'millrace mirror describe " + name + "' to see their lag.");
        return ExitCode.OK;
    }
}
