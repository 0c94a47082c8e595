package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.QuorumProbe;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the brokers, the controller, the metadata quorum and unhealthy partitions. */
@Command(
        name = "status",
        description = "Show the brokers, the controller, the metadata quorum and unhealthy partitions.")
final class ClusterStatusCommand implements Callable<Integer> {
    /** A disk is low on space if less than 1/20 of it is free. */
    private static final int LOW_SPACE_DIVISOR = 20;

    private static final String UNKNOWN = "unknown";

    private final Console console;

    @Option(
            names = "--check",
            description = "Exit with code 1 if the cluster has no quorum or a partition has no leader.")
    private boolean check;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    /** Without a quorum, the controller and all leaders are unknown. */
    private record Status(
            String clusterId,
            @Nullable Integer controller,
            List<Broker> brokers,
            @Nullable String demotion,
            List<Link> brokenLinks,
            DescribedFeatureLevel featureLevel,
            Quorum quorum,
            Partitions partitions,
            List<LogDir> logDirs) {}

    private record Broker(
            int id,
            String host,
            int port,
            @Nullable String rack,
            String state,
            @Nullable Integer leaders,
            int replicas) {}

    private record Link(int from, int to, String port, String message) {
        Link(BrokenLink link) {
            this(link.from(), link.to(), link.port().label(), link.describe());
        }
    }

    private record Quorum(boolean lost, long highWatermark, int voters, long reachableVoters, int requiredVoters) {}

    private record Partitions(
            int count,
            @Nullable List<String> offline,
            @Nullable List<String> underReplicated,
            @Nullable List<String> underMinIsr) {}

    private record LogDir(
            int broker,
            String path,
            long totalBytes,
            long freeBytes,
            @Nullable String error) {}

    ClusterStatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Topics topics = Topics.connect(client)) {
            Admin admin = topics.admin();
            var cluster = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
            List<Node> nodes = new ArrayList<>(cluster.nodes().get());
            nodes.sort(Comparator.comparingInt(Node::id));
            Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            Collection<TopicDescription> described =
                    topics.describeExisting(names).values();
            Set<Integer> answering = client.outages().responding(nodes);
            QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
            Set<Integer> voting = QuorumProbe.withControllers(answering, nodes, quorum);
            Node controller = cluster.controller().get();
            boolean stale = controller == null || QuorumProbe.isLost(voting, quorum);
            List<String> failures = new ArrayList<>();
            DescribedHealth health = nodes.size() == 1
                    ? DescribedHealth.NOTHING
                    : DescribedHealth.read(
                            admin, answering, id -> isRunning(id, nodes, answering), client.timeoutMs(), failures);
            Status status = new Status(
                    cluster.clusterId().get(),
                    controller == null || stale ? null : controller.id(),
                    brokers(nodes, answering, described, stale),
                    stale ? null : health.demotion().orElse(null),
                    health.brokenLinks().stream().map(Link::new).toList(),
                    DescribedFeatureLevel.read(admin, answering, failures),
                    new Quorum(
                            stale,
                            quorum.highWatermark(),
                            quorum.voters().size(),
                            QuorumProbe.reachableVoters(voting, quorum),
                            QuorumProbe.majority(quorum)),
                    partitions(admin, described, stale),
                    logDirs(admin, answering, failures));
            json.print(console, status, this::print);
            if (!failures.isEmpty()) {
                throw CommandFailure.failed(String.join(" ", failures));
            }
            List<String> offline = status.partitions().offline();
            return check && (offline == null || !offline.isEmpty()) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    /** An admin client sends no request to a fenced broker, which may only be cut off from the others. */
    private static boolean isRunning(int id, List<Node> nodes, Set<Integer> answering) {
        return answering.contains(id)
                || nodes.stream()
                        .filter(node -> node.id() == id && node.isFenced())
                        .map(node -> new InetSocketAddress(node.host(), node.port()))
                        .anyMatch(ClusterRecoverCommand::acceptsConnections);
    }

    private void print(Status status) {
        if (status.quorum().lost()) {
            console.println(QuorumProbe.NO_QUORUM);
        }
        console.println("Cluster " + status.clusterId() + ", "
                + DisplayFormat.count(status.brokers().size(), "broker") + ", controller "
                + Objects.toString(status.controller(), UNKNOWN));
        Table table = new Table("broker", "address", "rack", "state", "leaders", "replicas");
        for (Broker broker : status.brokers()) {
            table.row(
                    broker.id(),
                    broker.host() + ":" + broker.port(),
                    Objects.toString(broker.rack(), "-"),
                    broker.state(),
                    Objects.toString(broker.leaders(), UNKNOWN),
                    broker.replicas());
        }
        table.print(console);
        if (status.demotion() != null) {
            console.println(status.demotion());
        }
        status.brokenLinks().forEach(link -> console.println(link.message()));
        if (!status.brokenLinks().isEmpty()) {
            console.println(BrokenLink.REMEDY);
        }
        console.println(quorumSummary(status.quorum()));
        printPartitions(status.partitions());
        DescribedFeatureLevel level = status.featureLevel();
        if (level.current() < level.highestSupported() && level.highestSupported() > ChangeKind.LAST_AUTOMATIC) {
            console.println(FeatureLevelDecisions.describeUnfinalized(level.current(), level.highestSupported()));
        }
        status.logDirs().forEach(this::printIfUnhealthy);
    }

    private static List<Broker> brokers(
            List<Node> nodes, Set<Integer> answering, Collection<TopicDescription> topics, boolean stale) {
        Map<Integer, Integer> leads = new HashMap<>();
        Map<Integer, Integer> holds = new HashMap<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (partition.leader() != null) {
                    leads.merge(partition.leader().id(), 1, Integer::sum);
                }
                partition.replicas().forEach(node -> holds.merge(node.id(), 1, Integer::sum));
            }
        }
        return nodes.stream()
                .map(node -> new Broker(
                        node.id(),
                        node.host(),
                        node.port(),
                        node.rack(),
                        node.isFenced() ? "fenced" : answering.contains(node.id()) ? "active" : "unreachable",
                        stale ? null : leads.getOrDefault(node.id(), 0),
                        holds.getOrDefault(node.id(), 0)))
                .toList();
    }

    private static String quorumSummary(Quorum quorum) {
        return "Metadata quorum: high watermark %s, %s of %s voters reachable, %s required%s"
                .formatted(
                        quorum.highWatermark(),
                        quorum.reachableVoters(),
                        quorum.voters(),
                        quorum.requiredVoters(),
                        quorum.reachableVoters() < quorum.requiredVoters()
                                ? ". If the other voters are down rather than only unreachable from this machine, metadata"
                                        + " cannot be changed and this output may be stale"
                                : voterCountAdvice(quorum.voters()));
    }

    private List<LogDir> logDirs(Admin admin, Set<Integer> brokers, List<String> failures) throws InterruptedException {
        List<LogDir> found = new ArrayList<>();
        DescribeLogDirsOptions options = new DescribeLogDirsOptions().timeoutMs(client.timeoutMs());
        for (var broker : new TreeMap<>(admin.describeLogDirs(brokers, options).descriptions()).entrySet()) {
            try {
                new TreeMap<>(broker.getValue().get()).forEach((path, directory) -> {
                    long total = directory.totalBytes().orElse(0);
                    found.add(new LogDir(
                            broker.getKey(),
                            path,
                            total,
                            directory.usableBytes().orElse(total),
                            directory.error() == null ? null : directory.error().getMessage()));
                });
            } catch (ExecutionException failed) {
                failures.add("Failed to describe the log directories of broker " + broker.getKey() + ". "
                        + ClientErrors.explain(failed).message());
            }
        }
        return found;
    }

    private void printIfUnhealthy(LogDir directory) {
        if (directory.error() != null) {
            console.println("Broker " + directory.broker() + ": log directory " + directory.path() + " is offline: "
                    + directory.error());
        } else if (directory.freeBytes() < directory.totalBytes() / LOW_SPACE_DIVISOR) {
            console.println("Broker " + directory.broker() + " is low on disk space: "
                    + DisplayFormat.bytes((double) directory.freeBytes()) + " of "
                    + DisplayFormat.bytes((double) directory.totalBytes()) + " free in " + directory.path());
        }
    }

    /**
     * Points out that an even number of voters tolerates no more failures than one fewer would. Empty for an odd
     * number.
     */
    static String voterCountAdvice(int voters) {
        return voters % 2 == 1
                ? ""
                : ". An odd number of brokers is recommended: %s brokers tolerate %s, and %s would tolerate %s"
                        .formatted(
                                voters,
                                voters == 2 ? "no failures" : DisplayFormat.count(voters / 2 - 1, "failure"),
                                voters + 1,
                                voters / 2);
    }

    private static Partitions partitions(Admin admin, Collection<TopicDescription> topics, boolean stale)
            throws InterruptedException, ExecutionException {
        List<String> offline = new ArrayList<>();
        List<String> underReplicated = new ArrayList<>();
        int count = 0;
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                count++;
                String name = topic.name() + "-" + partition.partition();
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    offline.add(name);
                } else if (partition.isr().size() < partition.replicas().size()) {
                    underReplicated.add(name);
                }
            }
        }
        return stale
                ? new Partitions(count, null, null, null)
                : new Partitions(count, offline, underReplicated, underMinIsr(admin, topics));
    }

    /** Returns the partitions that reject acks=all writes, or null if the configs of their topics cannot be described. */
    private static @Nullable List<String> underMinIsr(Admin admin, Collection<TopicDescription> topics)
            throws InterruptedException, ExecutionException {
        Map<ConfigResource, TopicDescription> degraded = new HashMap<>();
        topics.stream()
                .filter(topic ->
                        topic.partitions().stream().anyMatch(partition -> hasIsrBelow(Integer.MAX_VALUE, partition)))
                .forEach(topic -> degraded.put(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), topic));
        Map<ConfigResource, Config> configs;
        try {
            configs = admin.describeConfigs(degraded.keySet()).all().get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof ApiException) {
                return null;
            }
            throw failed;
        }
        List<String> names = new ArrayList<>();
        degraded.forEach((resource, topic) -> {
            Config config = Objects.requireNonNull(configs.get(resource));
            int minIsr = Integer.parseInt(
                    config.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).value());
            topic.partitions().stream()
                    .filter(partition -> hasIsrBelow(minIsr, partition))
                    .forEach(partition -> names.add(topic.name() + "-" + partition.partition()));
        });
        return names.stream().sorted().toList();
    }

    private static boolean hasIsrBelow(int size, TopicPartitionInfo partition) {
        return partition.leader() != null
                && !partition.leader().isEmpty()
                && partition.isr().size() < Math.min(size, partition.replicas().size());
    }

    private void printPartitions(Partitions partitions) {
        String count = DisplayFormat.count(partitions.count(), "partition");
        if (partitions.offline() == null || partitions.underReplicated() == null) {
            console.println(count + ", leader and ISR state unknown");
            return;
        }
        console.println("%s, %s without a leader, %s under-replicated"
                .formatted(
                        count,
                        partitions.offline().size(),
                        partitions.underReplicated().size()));
        list("without a leader", partitions.offline());
        list("under-replicated", partitions.underReplicated());
        String rejecting = "rejecting acks=all writes (below min.insync.replicas)";
        if (partitions.underMinIsr() == null) {
            console.println("  " + rejecting + ": unknown, because the topic configs could not be described");
        } else {
            list(rejecting, partitions.underMinIsr());
        }
    }

    private void list(String what, List<String> names) {
        if (!names.isEmpty()) {
            console.println("  " + what + ": " + DisplayFormat.names(names));
        }
    }
}
