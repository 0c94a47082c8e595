package io.millrace.cli.cluster;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a stopped broker that has no replicas from the cluster. */
@Command(name = "remove", description = "Remove a drained and stopped broker from the cluster.")
final class NodeRemoveCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "broker-id", description = "Broker ID.")
    private int node;

    @Option(
            names = "--accept-data-loss",
            description =
                    "Remove the broker even if it may hold the only copy of table files. Prompts for confirmation.")
    private boolean acceptDataLoss;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description =
                    "HTTP address of any broker, for --accept-data-loss and --dry-run. Default: that of the profile, or "
                            + NodeOptions.DEFAULT_ADDRESS + ".")
    private Optional<String> http = Optional.empty();

    NodeRemoveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (acceptDataLoss) {
            removeUnchecked();
        } else {
            if (change.dryRun()) { // Kafka's UnregisterBroker request cannot validate.
                client.http(http, "--dry-run").delete("/admin/brokers/" + node + "?dry_run=true");
            }
            change.stopIfDryRun("Remove broker " + node + " from the cluster.");
            try (Topics topics = Topics.connect(client)) {
                topics.admin().unregisterBroker(node).all().get();
            }
        }
        console.printlnAndFlush("Removed broker " + node + " from the cluster.");
        return ExitCode.OK;
    }

    /** Uses the HTTP API, because Kafka's UnregisterBroker request has no field for this. */
    private void removeUnchecked() throws InterruptedException, ExecutionException, IOException {
        BrokerHttpClient broker = client.http(http);
        List<String> plan = new ArrayList<>();
        plan.add("Remove broker " + node + ". Files that no other broker has are lost.");
        new DrainProgress(broker, node).remaining().forEach(line -> plan.add("  " + line));
        String path = "/admin/brokers/" + node + "?accept_data_loss=true";
        broker.delete(path + "&dry_run=true");
        change.confirm(
                console, plan, "what broker " + node + " stores", () -> new DrainProgress(broker, node).remaining());
        broker.delete(path);
    }
}
