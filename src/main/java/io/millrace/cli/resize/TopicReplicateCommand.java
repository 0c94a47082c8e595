package io.millrace.cli.resize;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.http.admin.ResizeResource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the replication factor of topics. */
@Command(
        name = "replicate",
        description = "Change the replication factor of topics while they stay online. Prompts for confirmation.")
public final class TopicReplicateCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(paramLabel = "topic", arity = "1..*", description = "Names of the topics.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = {"--replicas", "--replication-factor"},
            paramLabel = "n",
            required = true,
            description = "Number of replicas per partition.")
    private int replicas;

    @Mixin
    private ResizeOptions options = new ResizeOptions();

    @Mixin
    private NodeOptions node = new NodeOptions();

    public TopicReplicateCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        ResizeRun run = new ResizeRun(console, clock, node.httpClient(), options);
        var body = new ResizeResource.Replicate(topics, replicas, options.maxMoves.orElse(null));
        run.execute(
                "Change the replication factor to " + replicas + ".",
                "/admin/reassignments/replication-factor",
                body,
                () -> run.report("Every partition of " + DisplayFormat.names(topics) + " has "
                        + DisplayFormat.count(replicas, "replica") + "."));
        return ExitCode.OK;
    }
}
