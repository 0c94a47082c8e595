package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.mirror.compare.Difference.Check;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes this cluster's own topics copies of those at the side that took over. */
@Command(
        name = "reverse",
        description = {
            "Make topics of this cluster copies of those at another one that took over from it, after asking. For example:",
            "mirror reverse west --from kafka.west.example:9092",
            "What was written here and never reached the other side is cut from the logs, and kept in files beside them.",
            "Later, 'mirror promote --all' leads everything back, with nothing lost."
        })
final class MirrorReverseCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(paramLabel = "link", description = "A name for the way to the other cluster.")
    private String name = "";

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    MirrorReverseCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        Links links = new Links(options.node());
        JsonObject link = source.link(name).put("existing", true);
        SourcePlan found = SourcePlan.of(links.plan(link));
        List<String> plan = new ArrayList<>();
        plan.add("Topics of this cluster become copies and cannot be written here any more.");
        plan.addAll(found.lines(link));
        if (found.isEmpty()) {
            plan.forEach(console::note);
            throw CommandFailure.failed("Nothing was changed: no topic can follow the other side.");
        }
        plan.add(found.cut());
        plan.add("Topic configs, group configs and committed offsets are replaced with those of the other side.");
        Set<Check> skipped = checks.skipped();
        Confirmation.require(console, plan, yes);
        links.create(link);
        new MigrationTable(console, clock, links, name).awaitVerified(skipped);
        console.note("They follow the other side now; 'millrace mirror describe " + name + "' shows how far they are.");
        return ExitCode.OK;
    }
}
