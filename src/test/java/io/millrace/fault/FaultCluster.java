package io.millrace.fault;

import io.millrace.fault.clock.ClockShift;
import io.millrace.fault.features.OptionalLoad;
import io.millrace.fault.history.ReplicaComparison;
import io.millrace.fault.history.Violation;
import io.millrace.fault.power.BrokerLog;
import io.millrace.fault.power.VolatileDisk;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ClusterEntrance;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.NetworkNamespaces;
import io.millrace.testkit.NodePlace;
import io.millrace.testkit.ResourceUse;
import io.millrace.testkit.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.utils.Utils;

/** Nodes in networks of their own, with one topic that everybody watches. Owned by the thread that runs the faults. */
public final class FaultCluster implements AutoCloseable {

    public static final String TOPIC = "watched";
    public static final String TRANSACTIONAL_TOPIC = WatchedTransactions.OUTPUT;

    /** The {@code replication.transport} of all brokers. */
    static final String TRANSPORT = System.getProperty("millrace.fault.transport", "auto");

    /** The number of log directories of each broker, which share its disk. */
    private static final int LOG_DIRS = Integer.getInteger("millrace.fault.log.dirs", 1);

    /** The replication factor if it is below the number of brokers, and otherwise 0. */
    private static final int REPLICAS = Integer.getInteger("millrace.fault.replicas", 0);

    /** Whether each partition is on only some of the brokers. */
    static final boolean SPARSE = REPLICAS > 0;

    static final int GROUP_SHARDS = 3;
    static final int TRANSACTION_SHARDS = 3;

    /** Whoever asks for a slower pace shares the machine, and a node that is far behind copies as slowly. */
    static final Duration PATIENCE = Duration.ofMinutes(3).plus(Pace.added(Duration.ofSeconds(15)));

    private static final int LAST_WORDS = 80;
    private static final int DISK_MEGABYTES = 4_000;

    private final Path home;
    private final int size;
    private final int partitions;
    private final NetworkNamespaces networks;
    private final FatJarCluster nodes;
    private final List<VolatileDisk> disks = new ArrayList<>();
    private final List<ClockShift> clocks = new ArrayList<>();
    private final Set<Long> replayedPids = new HashSet<>();
    private final List<OptionalLoad> optionalLoads = OptionalLoad.selected();
    private final boolean forOperator;

    /** What can be broken of each node beside its process and its network; it costs time to have it. */
    enum Gear {
        /** {@link #disk}. */
        DISK,
        /** {@link #clock}. */
        CLOCK,
        /** Only the second of two log directories is on {@link #disk}, and there is a network for {@link #launchNewNode}. */
        OPERATOR
    }

    private FaultCluster(Path home, int size, int partitions, NetworkNamespaces networks, Set<Gear> gear)
            throws IOException {
        this.home = home;
        this.size = size;
        this.partitions = partitions;
        this.networks = networks;
        this.forOperator = gear.contains(Gear.OPERATOR);
        List<NodePlace> places = new ArrayList<>();
        for (int node = 1; node <= size; node++) {
            NodePlace place = networks.place(node);
            if (!gear.isEmpty()) {
                place = place.withEnvironment(ResourceUse.ENVIRONMENT);
            }
            if (gear.contains(Gear.CLOCK)) {
                clocks.add(new ClockShift(Files.createDirectories(home.resolve("clock-" + node))));
                place = place.withEnvironment(clocks.get(node - 1).environment());
            }
            places.add(place);
        }
        Map<String, String> settings = new TreeMap<>(FaultConfigs.BROKER);
        if (size > 1) {
            Files.writeString(authority(), ClusterCaFile.create(Instant.now()).secretPem());
            settings.put("cluster.ca", authority().toString());
            settings.put("replication.transport", TRANSPORT);
        }
        if (Balancing.ENABLED) {
            settings.putAll(Balancing.SETTINGS);
        }
        if (forOperator) {
            settings.putAll(FaultConfigs.OPERATOR);
        }
        for (OptionalLoad load : optionalLoads) {
            settings.putAll(load.prepare(home, networks.testHost()));
        }
        settings.putAll(ConfigOverrides.fromSystemProperties());
        this.nodes = new FatJarCluster(home, places, settings);
        for (int node = 1; node <= size; node++) {
            node(node)
                    .set("log.dirs", logDirs(node).stream().map(Path::toString).collect(Collectors.joining(",")));
            if (!gear.isEmpty()) {
                node(node).setJvmOptions(ResourceUse.JVM_OPTIONS.toArray(String[]::new));
            }
        }
    }

    /** Starts three nodes that can be killed, frozen and cut off, and creates the topic. */
    static FaultCluster start(Path home, int partitions) throws Exception {
        return start(home, 3, partitions, Set.of());
    }

    /** Starts a number of nodes with more that can be broken. */
    static FaultCluster start(Path home, int size, int partitions, Set<Gear> gear) throws Exception {
        int places = gear.contains(Gear.OPERATOR) ? size + 1 : size;
        return new FaultCluster(home, size, partitions, NetworkNamespaces.create(places), gear)
                .begin(gear.contains(Gear.DISK));
    }

    private FaultCluster begin(boolean ownDisks) throws Exception {
        try {
            for (int node = 1; ownDisks && node <= size; node++) {
                Path root = home.resolve((forOperator ? "disk-" : "node-") + node);
                disks.add(VolatileDisk.mount(Files.createDirectories(root), DISK_MEGABYTES));
            }
            nodes.start(IntStream.rangeClosed(1, size).toArray());
            Map<String, String> config = new TreeMap<>(FaultConfigs.TOPIC);
            config.put("min.insync.replicas", majority());
            createTopics(new NewTopic(TOPIC, partitions, replicas()).configs(config));
            return this;
        } catch (Exception | AssertionError failed) {
            close();
            throw failed;
        }
    }

    private Path authority() {
        return home.resolve("cluster-ca.pem");
    }

    /** Takes the next step to a new key of the cluster; nodes hear of it when they start. */
    void renewAuthority() throws IOException, UnusableKeysException {
        String pem = Files.readString(authority());
        ClusterCaFile present =
                new ClusterCaFile(CertificateAuthority.read(authority().toString(), pem));
        Files.writeString(authority(), present.rotate(Instant.now()).file().secretPem());
    }

    public int partitions() {
        return partitions;
    }

    int size() {
        return size;
    }

    public List<Integer> nodeIds() {
        return IntStream.rangeClosed(1, size).boxed().toList();
    }

    public List<Integer> runningNodeIds() {
        return nodeIds().stream().filter(id -> node(id).isRunning()).toList();
    }

    public List<Integer> shuffledNodeIds(RandomGenerator random) {
        return ProcessFaults.order(this, random);
    }

    /** The replication factor of the watched topics. */
    public short replicas() {
        return (short) (SPARSE ? REPLICAS : size);
    }

    /** How many replicas of such a topic have to be in sync for acks=all. */
    public String majority() {
        return Integer.toString(replicas() / 2 + 1);
    }

    List<OptionalLoad> optionalLoads() {
        return optionalLoads;
    }

    NetworkNamespaces networks() {
        return networks;
    }

    ClockShift clock(int nodeId) {
        return clocks.get(nodeId - 1);
    }

    public VolatileDisk disk(int nodeId) {
        return disks.get(nodeId - 1);
    }

    public FatJarNode node(int nodeId) {
        return nodes.node(nodeId);
    }

    /** The first one holds the metadata log. */
    public List<Path> logDirs(int nodeId) {
        Path first = node(nodeId).logDir();
        if (forOperator) {
            return List.of(first, home.resolve("disk-" + nodeId).resolve("data"));
        }
        return IntStream.rangeClosed(1, LOG_DIRS)
                .mapToObj(number -> number == 1 ? first : first.resolveSibling("data-" + number))
                .toList();
    }

    /** Returns the directory of a broker's replica of a partition. */
    public Path replica(int nodeId, String partition) {
        return logDirs(nodeId).stream()
                .map(logDir -> logDir.resolve(partition))
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(node(nodeId).logDir().resolve(partition));
    }

    /** Remembers the running brokers that replayed a write-ahead log at startup. */
    void noteReplays() {
        for (int node : nodeIds()) {
            if (node(node).story().lines().anyMatch(BrokerLog::isReplay)) {
                replayedPids.add(node(node).process().pid());
            }
        }
    }

    int replays() {
        return replayedPids.size();
    }

    public String bootstrap() {
        return nodeIds().stream().map(id -> node(id).bootstrap()).collect(Collectors.joining(","));
    }

    /** Where each node serves HTTP. */
    List<String> https() {
        return nodeIds().stream().map(node -> node(node).http()).toList();
    }

    /** The cluster for clients that ask for a broker. */
    TestBroker entrance() {
        return new ClusterEntrance(nodes);
    }

    public Admin admin() {
        return Clients.admin(bootstrap());
    }

    /** Creates topics and returns when every node that runs knows them. */
    public void createTopics(NewTopic... topics) throws Exception {
        nodes.createTopics(topics);
    }

    /** Starts nodes that are not running and returns when they are ready. */
    void start(int... nodeIds) throws IOException, InterruptedException {
        for (int node : nodeIds) {
            archiveOutput(node);
        }
        nodes.start(nodeIds);
    }

    void start(List<Integer> nodeIds) throws IOException, InterruptedException {
        start(nodeIds.stream().mapToInt(Integer::intValue).toArray());
    }

    /** Launches a broker that is down, without waiting for it. */
    FatJarNode launch(int nodeId) throws IOException {
        archiveOutput(nodeId);
        node(nodeId).launch();
        return node(nodeId);
    }

    /** Launches a broker with a new ID, which it returns. It does not count among {@link #nodeIds}. */
    public int launchNewNode() throws IOException {
        int id = nodes.add(networks.place(size + 1));
        node(id).launch();
        return id;
    }

    /** Deletes the data of a broker that was removed. */
    public void discard(int nodeId) throws IOException {
        archiveOutput(nodeId);
        Utils.delete(home.resolve("node-" + nodeId).toFile());
    }

    /** Keeps the output of a process that has ended, because the cause of a failure can be several restarts old. */
    private void archiveOutput(int nodeId) throws IOException {
        Files.writeString(
                home.resolve("earlier-" + nodeId + ".out"),
                node(nodeId).story() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Starts whatever node is not running. */
    public void startMissing() throws IOException, InterruptedException {
        start(nodeIds().stream().filter(id -> !node(id).isRunning()).toList());
    }

    /** The node that leads a partition of the watched topic. */
    int leaderOf(int partition) throws Exception {
        return Await.until(
                        "partition " + partition + " has a leader",
                        PATIENCE,
                        () -> describe().get(partition),
                        described -> described.leader() != null)
                .leader()
                .id();
    }

    /** Returns the brokers that have a replica of a partition, its preferred leader first. */
    List<Integer> replicasOf(TopicPartition partition) {
        try (Admin admin = admin()) {
            return Await.until(
                            partition + " is described",
                            PATIENCE,
                            () -> describe(admin, partition.topic()),
                            any -> true)
                    .get(partition.partition())
                    .replicas()
                    .stream()
                    .map(Node::id)
                    .toList();
        }
    }

    int controller() throws Exception {
        try (Admin admin = admin()) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
    }

    /** All nodes but one. */
    public List<Integer> othersThan(int nodeId) {
        return nodeIds().stream().filter(node -> node != nodeId).toList();
    }

    /** Returns when every replica of the watched topic is in sync. */
    void awaitFullIsr() {
        awaitFullIsr(TOPIC);
    }

    void awaitFullIsr(String topic) {
        awaitFullIsr(topic, PATIENCE);
    }

    void awaitFullIsr(String topic, Duration patience) {
        try (Admin admin = admin()) {
            Await.until(
                    "every replica is in sync",
                    patience,
                    () -> describe(admin, topic),
                    described -> described.stream()
                            .allMatch(partition -> isFullyReplicated(partition) && partition.leader() != null));
        } catch (AssertionError never) {
            System.out.println(lastWords());
            throw never;
        }
    }

    /** A replica that the balancer is adding need not have caught up. */
    private boolean isFullyReplicated(TopicPartitionInfo partition) {
        int assigned = partition.replicas().size();
        return partition.isr().size() >= (Balancing.ENABLED ? Math.min(assigned, replicas()) : assigned);
    }

    /** Writes what all nodes said into a file beside them. */
    Path keepStory(String name) throws IOException {
        return Files.writeString(home.resolve(name), story());
    }

    /** The end of what each node said. */
    private String lastWords() {
        return nodeIds().stream()
                .map(node -> {
                    List<String> lines = node(node).story().lines().toList();
                    return "---- the last words of node " + node + "\n"
                            + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_WORDS), lines.size()));
                })
                .collect(Collectors.joining("\n"));
    }

    private List<TopicPartitionInfo> describe() throws Exception {
        try (Admin admin = admin()) {
            return describe(admin, TOPIC);
        }
    }

    private static List<TopicPartitionInfo> describe(Admin admin, String topic) throws Exception {
        return Objects.requireNonNull(admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic))
                .partitions();
    }

    /** Compares the replicas, once nobody writes any more; what differs for a while is not held against them. */
    List<Violation> compareReplicas() throws IOException {
        List<Violation> differences = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            differences.addAll(compareReplicas(new TopicPartition(TOPIC, partition)));
        }
        return differences;
    }

    private List<Violation> compareReplicas(TopicPartition compared) throws IOException {
        String partition = compared.toString();
        Map<Integer, Path> replicas = new TreeMap<>();
        for (int node : replicasOf(compared)) {
            replicas.put(node, replica(node, partition));
        }
        if (replicas.size() != replicas()) {
            return List.of(new Violation(Violation.Kind.LOST, partition, "it is assigned to " + replicas.keySet()));
        }
        try {
            return Await.until(
                    "replicas are equal",
                    PATIENCE,
                    () -> ReplicaComparison.compare(partition, replicas),
                    List::isEmpty);
        } catch (AssertionError never) {
            return ReplicaComparison.compare(partition, replicas);
        }
    }

    /** What the nodes said, for whoever has to find out what went wrong. */
    String story() {
        return nodeIds().stream().map(node -> node(node).story()).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        nodes.close();
        optionalLoads.forEach(OptionalLoad::close);
        disks.forEach(VolatileDisk::close);
        networks.close();
    }
}
