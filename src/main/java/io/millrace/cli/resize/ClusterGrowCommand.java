package io.millrace.cli.resize;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.http.admin.ResizeResource;
import io.millrace.metadata.controller.DefaultReplication;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Replicates all topics to brokers that have joined a smaller cluster. */
@Command(
        name = "grow",
        description = "Replicate all topics, including internal ones, after adding brokers. Prompts for confirmation.")
public final class ClusterGrowCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Option(
            names = {"--replicas", "--replication-factor"},
            paramLabel = "n",
            description = "Minimum number of replicas per partition. Default: ${DEFAULT-VALUE}.")
    private int replicas = DefaultReplication.REPLICATED;

    @Mixin
    private ResizeOptions options = new ResizeOptions();

    @Mixin
    private NodeOptions node = new NodeOptions();

    public ClusterGrowCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        ResizeRun run = new ResizeRun(console, clock, node.httpClient(), options);
        String goal = "at least " + DisplayFormat.count(replicas, "replica");
        run.execute(
                "Give every topic " + goal + ", then elect the preferred leaders.",
                "/admin/cluster/grow",
                new ResizeResource.Grow(replicas, options.maxMoves.orElse(null)),
                () -> run.report("Every partition has " + goal
                        + ". Run 'millrace balance' to check how evenly the brokers are loaded."));
        return ExitCode.OK;
    }
}
