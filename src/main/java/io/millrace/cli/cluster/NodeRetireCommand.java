package io.millrace.cli.cluster;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.http.admin.BrokerRetirementResource.RetirementPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows a plan and removes the ID of a lost broker from all replica assignments. */
@Command(
        name = "retire",
        description =
                "Remove a lost broker's ID from all partitions after 'cluster recover'. Prompts for confirmation.")
final class NodeRetireCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Console console;

    @Mixin
    private NodeOptions connection = new NodeOptions();

    @Parameters(paramLabel = "broker-id", description = "ID of the lost broker.")
    private int node;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    NodeRetireCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        BrokerHttpClient http = connection.httpClient().withTimeout(TIMEOUT);
        String path = "/admin/brokers/" + node + "/retire";
        change.confirm(console, plan(http, path), "the affected partitions", () -> plan(http, path));
        int rebuilding = http.post(path, Map.of(), RetirementPlan.class).replacedPartitions();
        console.printlnAndFlush("Retired broker " + node + ".");
        if (rebuilding > 0) {
            console.printlnAndFlush("Rebuilding " + DisplayFormat.count(rebuilding, "replica")
                    + " on other brokers. Run 'millrace cluster status' to check progress.");
        }
        return ExitCode.OK;
    }

    private List<String> plan(BrokerHttpClient http, String path) throws InterruptedException {
        return describe(http.post(path + "?dry_run=true", Map.of(), RetirementPlan.class));
    }

    private List<String> describe(RetirementPlan plan) {
        List<String> lines = new ArrayList<>(List.of("Broker " + node + " will be removed from all partitions."));
        describe(plan.replacedPartitions(), plan.replaced(), "will get a new replica on another broker")
                .ifPresent(lines::add);
        describe(
                        plan.reducedPartitions(),
                        plan.reduced(),
                        "will have one replica fewer, because no other broker can take it")
                .ifPresent(line -> {
                    lines.add(line);
                    lines.add(
                            "A partition with fewer replicas than min.insync.replicas accepts acks=all writes with the replicas that it has.");
                });
        return lines;
    }

    private static Optional<String> describe(int count, List<String> names, String effect) {
        return count == 0
                ? Optional.empty()
                : Optional.of("  " + DisplayFormat.count(count, "partition") + " " + effect
                        + (names.isEmpty() ? "." : ": " + DisplayFormat.names(names)));
    }
}
