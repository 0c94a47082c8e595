package io.millrace.cli.cluster;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.metadata.controller.replica.ReplicaRemoval;
import io.millrace.metadata.topic.TopicChangeWarnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Shows a plan and reassigns a topic's partitions to other brokers. Also lists or cancels reassignments in progress.
 */
@Command(
        name = "reassign",
        description = {
            "Reassign the partitions of a topic to other brokers. Prompts for confirmation.",
            "Without --replicas or --cancel, lists the reassignments in progress, and removes the"
                    + " throttle when all are complete."
        })
final class PartitionReassignCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "topic", description = "Name of the topic.")
    private String name = "";

    @Option(
            names = "--partition",
            paramLabel = "partition",
            description = "Partition to reassign. Repeatable. Default: all partitions.")
    private List<Integer> only = new ArrayList<>();

    @Option(
            names = "--replicas",
            split = ",",
            paramLabel = "broker-id",
            description = "Comma-separated IDs of the target brokers, with the preferred leader first.")
    private List<Integer> replicas = new ArrayList<>();

    @Option(
            names = "--throttle",
            paramLabel = "rate",
            converter = ByteCount.class,
            description = "Replication throttle in bytes per second per broker, such as 50MB. If it is below the"
                    + " produce rate, the reassignment never completes.")
    private Optional<Long> throttle = Optional.empty();

    @Option(names = "--cancel", description = "Cancel the reassignments in progress.")
    private boolean cancel;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Reassignment(int partition, List<Integer> replicas, List<Integer> adding, List<Integer> removing) {}

    PartitionReassignCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (cancel && !replicas.isEmpty()) {
            throw CommandFailure.usage("--cancel and --replicas cannot be used together.");
        }
        if (throttle.isPresent() && (replicas.isEmpty() || throttle.get() <= 0)) {
            throw CommandFailure.usage("--throttle requires --replicas and must be at least 1 byte per second.");
        }
        try (Topics topics = Topics.connect(client)) {
            TopicDescription topic =
                    Objects.requireNonNull(topics.describe(List.of(name)).get(name));
            List<TopicPartitionInfo> chosen = Topics.select(topic, only);
            Map<TopicPartition, PartitionReassignment> underWay = inProgress(topics, chosen);
            if (cancel) {
                cancel(topics, underWay);
            } else if (replicas.isEmpty()) {
                show(topics, underWay);
            } else {
                reassign(topics, chosen, underWay);
            }
            if (json.enabled()) {
                List<Reassignment> remaining = new ArrayList<>();
                inProgress(topics, chosen)
                        .forEach((key, move) -> remaining.add(new Reassignment(
                                key.partition(), move.replicas(), move.addingReplicas(), move.removingReplicas())));
                console.printJson(Map.of("reassignments", remaining));
            }
        }
        return ExitCode.OK;
    }

    private Map<TopicPartition, PartitionReassignment> inProgress(Topics topics, List<TopicPartitionInfo> chosen)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, PartitionReassignment> all =
                topics.admin().listPartitionReassignments().reassignments().get();
        Map<TopicPartition, PartitionReassignment> wanted =
                new TreeMap<>((one, other) -> Integer.compare(one.partition(), other.partition()));
        for (TopicPartitionInfo partition : chosen) {
            TopicPartition key = new TopicPartition(name, partition.partition());
            PartitionReassignment found = all.get(key);
            if (found != null) {
                wanted.put(key, found);
            }
        }
        return wanted;
    }

    private void show(Topics topics, Map<TopicPartition, PartitionReassignment> inProgress)
            throws InterruptedException, ExecutionException {
        if (inProgress.isEmpty()) {
            console.printErr("No reassignments are in progress for topic " + name + ".");
            change.stopIfDryRun(
                    only.isEmpty()
                            ? List.of("Remove the replication throttle of topic " + name + ", if it has one.")
                            : List.of());
            removeThrottle(topics);
            return;
        }
        Table table = new Table("partition", "replicas", "adding", "removing");
        inProgress.forEach((partition, move) ->
                table.row(partition.partition(), move.replicas(), move.addingReplicas(), move.removingReplicas()));
        table.print(json.messages(console));
    }

    private void cancel(Topics topics, Map<TopicPartition, PartitionReassignment> inProgress)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> changes = new HashMap<>();
        inProgress.keySet().forEach(partition -> changes.put(partition, Optional.empty()));
        change.stopIfDryRun(
                "Cancel " + DisplayFormat.count(changes.size(), "reassignment") + " of topic " + name + ".");
        topics.admin().alterPartitionReassignments(changes).all().get();
        json.messages(console)
                .printlnAndFlush(
                        "Canceled " + DisplayFormat.count(changes.size(), "reassignment") + " of topic " + name + ".");
        removeThrottle(topics);
    }

    private void removeThrottle(Topics topics) throws InterruptedException, ExecutionException {
        if (only.isEmpty() && new ReassignmentThrottle(topics.admin(), name).remove()) {
            json.messages(console).printlnAndFlush("Removed the replication throttle of topic " + name + ".");
        }
    }

    private int minInsyncReplicas(Topics topics) throws InterruptedException, ExecutionException {
        try {
            return Optional.ofNullable(topics.config(name).get("min.insync.replicas"))
                    .map(entry -> Integer.parseInt(entry.value().trim()))
                    .orElse(1);
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof AuthorizationException)) {
                throw failed;
            }
            console.printErr(
                    "Warning: without the DESCRIBE_CONFIGS permission, the plan assumes that all replicas must be in sync.");
            return replicas.size();
        }
    }

    private void reassign(
            Topics topics, List<TopicPartitionInfo> chosen, Map<TopicPartition, PartitionReassignment> inProgress)
            throws InterruptedException, ExecutionException, IOException {
        int minInsyncReplicas = minInsyncReplicas(topics);
        Set<Integer> awaitedBrokers = new HashSet<>();
        List<String> plan = new ArrayList<>();
        plan.add("These partitions will be reassigned while they stay online:");
        Map<TopicPartition, Optional<NewPartitionReassignment>> changes = new HashMap<>();
        for (TopicPartitionInfo partition : chosen) {
            List<Integer> present = partition.replicas().stream().map(Node::id).toList();
            TopicPartition key = new TopicPartition(name, partition.partition());
            if (present.equals(replicas) && !inProgress.containsKey(key)) {
                continue;
            }
            List<Integer> adding = Optional.ofNullable(inProgress.get(key))
                    .map(PartitionReassignment::addingReplicas)
                    .orElse(List.of());
            List<Integer> awaited = ReplicaRemoval.awaited(
                    DescribedPartitions.registration(partition, adding), replicas, minInsyncReplicas);
            awaitedBrokers.addAll(awaited);
            plan.add("  " + key + " from " + present + " to " + replicas
                    + (awaited.isEmpty() ? "" : ", waiting for " + awaited + " to be in sync"));
            changes.put(key, Optional.of(new NewPartitionReassignment(replicas)));
        }
        if (changes.isEmpty()) {
            json.messages(console)
                    .printlnAndFlush("Nothing to reassign: the partitions are already assigned to " + replicas + ".");
            return;
        }
        if (chosen.stream().anyMatch(partition -> partition.replicas().size() > replicas.size())) {
            TopicChangeWarnings.ofReplicas(replicas.size(), minInsyncReplicas).ifPresent(plan::add);
        }
        Set<Integer> running = topics.admin().describeCluster().nodes().get().stream()
                .map(Node::id)
                .collect(Collectors.toSet());
        replicas.stream()
                .filter(node -> !running.contains(node))
                .forEach(node -> plan.add("  Broker " + node + " is down. The reassignment "
                        + (awaitedBrokers.contains(node)
                                ? "cannot complete until it rejoins."
                                : "does not wait for it.")));
        chosen.stream()
                .filter(partition -> partition.leader() == null)
                .forEach(partition -> plan.add("  " + name + "-" + partition.partition()
                        + " is offline. It cannot be replicated until a broker that has its records rejoins."));
        throttle.ifPresent(rate -> plan.add("  Replication is throttled to " + rate
                + " bytes per second per broker. When the reassignment is complete, run 'millrace partition"
                + " reassign " + name + "' to remove the throttle."));
        if (change.dryRun()) {
            requireValidReplicas(topics);
        }
        change.confirm(console, plan, "topic " + name, () -> topics.ids(List.of(name)));
        if (throttle.isPresent()) {
            new ReassignmentThrottle(topics.admin(), name).set(chosen, replicas, running, throttle.get());
        }
        try {
            topics.admin().alterPartitionReassignments(changes).all().get();
        } catch (ExecutionException refused) {
            if (throttle.isPresent() && inProgress(topics, chosen).isEmpty()) {
                removeThrottle(topics);
            }
            throw refused;
        }
        json.messages(console)
                .printlnAndFlush("Started reassigning " + DisplayFormat.count(changes.size(), "partition")
                        + " of topic " + name + ". Run 'millrace partition reassign " + name + "' to check progress.");
    }

    /** Kafka's request cannot validate without reassigning. */
    private void requireValidReplicas(Topics topics) throws InterruptedException, ExecutionException {
        List<Integer> known =
                topics
                        .admin()
                        .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes()
                        .get()
                        .stream()
                        .map(Node::id)
                        .sorted()
                        .toList();
        if (!known.containsAll(replicas) || Set.copyOf(replicas).size() < replicas.size()) {
            throw CommandFailure.failed(
                    "--replicas must name distinct brokers of this cluster, which has " + known + ".");
        }
    }
}
