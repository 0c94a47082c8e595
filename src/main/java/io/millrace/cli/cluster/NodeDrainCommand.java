package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a plan and moves a broker's replicas to other brokers, or cancels such a drain. */
@Command(
        name = "drain",
        description = "Move all replicas off a broker while the partitions stay online. Prompts for confirmation.")
final class NodeDrainCommand implements Callable<Integer> {
    private static final String DRAINING = "node.draining";

    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "broker-id", description = "Broker ID.")
    private int node;

    @Option(
            names = "--undo",
            description = "Stop draining and allow new replicas on the broker. Replicas that have already moved are not"
                    + " moved back.")
    private boolean undo;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(names = "--wait", description = "Show progress until other brokers have all replicas and table files.")
    private boolean wait;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "HTTP address of any broker, for --wait. Default: that of the profile, or "
                    + NodeOptions.DEFAULT_ADDRESS + ".")
    private Optional<String> http = Optional.empty();

    NodeDrainCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (wait && undo) {
            throw CommandFailure.usage("--wait cannot be combined with --undo.");
        }
        try (Topics topics = Topics.connect(client)) {
            Collection<Node> nodes = topics.admin()
                    .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                    .nodes()
                    .get();
            if (nodes.stream().noneMatch(known -> known.id() == node)) {
                throw CommandFailure.failed("Broker " + node + " does not exist in this cluster.");
            }
            if (nodes.stream().anyMatch(known -> known.id() == node && !known.isFenced())) {
                requestDrain(topics, nodes);
            } else if (undo) {
                throw CommandFailure.failed(
                        "Broker " + node + " is down. It accepts replicas again when it rejoins the cluster.");
            } else {
                reassignReplicas(topics, nodes);
            }
        }
        if (wait) {
            new DrainProgress(client.http(http), node).await(console);
            console.printlnAndFlush(
                    "Broker " + node + " is drained. Once it is stopped, run 'millrace broker remove " + node + "'.");
        }
        return ExitCode.OK;
    }

    /** Requests the drain from the broker itself, which continues until it has no replicas left. */
    private void requestDrain(Topics topics, Collection<Node> nodes)
            throws InterruptedException, ExecutionException, IOException {
        if (undo) {
            change.stopIfDryRun("Stop draining broker " + node + ".");
        } else {
            ReplicaDrainPlan replicas = replicas(topics, nodes);
            change.confirm(
                    console,
                    plan(
                            "Replicas to move off broker " + node + ": "
                                    + DisplayFormat.count(replicas.moves().size(), "partition"),
                            replicas));
        }
        ConfigEntry draining = new ConfigEntry(DRAINING, "true");
        AlterConfigOp operation = new AlterConfigOp(draining, undo ? OpType.DELETE : OpType.SET);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node));
        topics.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(operation)))
                .all()
                .get();
        console.printlnAndFlush(
                undo
                        ? "Broker " + node + " accepts replicas again."
                        : "Draining broker " + node
                                + (wait
                                        ? "."
                                        : ". Run 'millrace broker drain " + node
                                                + " --wait' to follow its replicas and table files."
                                                + " When none are left, stop it and run 'millrace broker remove " + node
                                                + "'."));
    }

    /** A broker that is down cannot drain itself. Its replicas are rebuilt elsewhere from the in-sync replicas. */
    private void reassignReplicas(Topics topics, Collection<Node> nodes)
            throws InterruptedException, ExecutionException, IOException {
        ReplicaDrainPlan replicas = replicas(topics, nodes);
        List<String> plan = plan(
                "Broker " + node + " is down. Replicas to rebuild on other brokers: "
                        + DisplayFormat.count(replicas.moves().size(), "partition"),
                replicas);
        if (wait || http.isPresent()) {
            new DrainProgress(client.http(http), node).allReplicas(topics);
        } else {
            plan.add("  This covers the topics that you may describe. Add --wait to verify that there are no others.");
        }
        if (replicas.moves().isEmpty()) {
            change.stopIfDryRun(plan);
            plan.forEach(console::printErr);
            console.printlnAndFlush("No more replicas can be moved at this time.");
            return;
        }
        List<String> moved =
                replicas.moves().keySet().stream().map(TopicPartition::topic).toList();
        change.confirm(console, plan, "a topic of the plan", () -> topics.ids(moved));
        topics.admin().alterPartitionReassignments(replicas.moves()).all().get();
        console.printlnAndFlush("Rebuilding the replicas of broker " + node
                + " on other brokers. Run 'millrace cluster status' to check progress. When it has no replicas"
                + " left, run 'millrace broker remove " + node + "'.");
    }

    private ReplicaDrainPlan replicas(Topics topics, Collection<Node> nodes)
            throws InterruptedException, ExecutionException {
        Set<String> names = topics.admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        Collection<TopicDescription> described = topics.describeExisting(names).values();
        Set<String> views = DescribedPartitions.knownViews(
                topics, described.stream().filter(this::hasReplica).map(TopicDescription::name));
        return new ReplicaDrainPlan(
                node,
                described.stream()
                        .filter(topic -> !views.contains(topic.name()))
                        .toList(),
                DescribedBrokers.planner(topics.admin(), nodes, node, console),
                topics.admin()
                        .listPartitionReassignments()
                        .reassignments()
                        .get()
                        .keySet());
    }

    private boolean hasReplica(TopicDescription topic) {
        return topic.partitions().stream()
                .flatMap(partition -> partition.replicas().stream())
                .anyMatch(replica -> replica.id() == node);
    }

    private static List<String> plan(String moving, ReplicaDrainPlan replicas) {
        List<String> plan = new ArrayList<>();
        plan.add(moving);
        if (!replicas.inProgress().isEmpty()) {
            plan.add("  " + DisplayFormat.count(replicas.inProgress().size(), "partition")
                    + " already being reassigned: " + DisplayFormat.names(replicas.inProgress()));
        }
        replicas.blocked()
                .forEach((why, partitions) -> plan.add("  " + DisplayFormat.count(partitions.size(), "partition")
                        + " cannot be moved: " + DisplayFormat.names(partitions) + ". " + why));
        return plan;
    }
}
