package io.millrace.fault.failover;

import io.millrace.fault.power.VolatileDisk;
import io.millrace.metadata.broker.BrokenLink.Port;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.NetworkNamespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** Three brokers with default timeouts, each in its own network. Broker 1 is the oldest member, and so leads the quorum. */
final class FailoverCluster implements AutoCloseable {
    static final String TOPIC = "failover";
    static final int PARTITIONS = 12;

    /** Has two replicas and {@code min.insync.replicas=1}, with one partition for each leader and follower. */
    static final String PAIRS_TOPIC = "pairs";

    private static final int PAIRS = 6;
    private static final int DISK_MEGABYTES = 1_000;

    final NetworkNamespaces networks = NetworkNamespaces.create(3);
    final FatJarCluster brokers;
    private final Path home;
    private final Map<Integer, VolatileDisk> disks = new HashMap<>();
    private final List<TopicPartition> partitions = new ArrayList<>();

    FailoverCluster(Path home, Map<String, String> overrides) throws Exception {
        this.home = home;
        Map<String, String> configs = new HashMap<>(Map.of(
                "offsets.topic.num.partitions", "3", "replication.port", "5702", "cluster.messages.port", "5703"));
        configs.putAll(overrides);
        brokers =
                new FatJarCluster(home, Stream.of(1, 2, 3).map(networks::place).toList(), configs);
    }

    /** Gives a broker a disk that can be slowed down. Call before {@link #start}. */
    void mountDisk(int broker) throws Exception {
        Path root = Files.createDirectories(home.resolve("disk-" + broker));
        disks.put(broker, VolatileDisk.mount(root, DISK_MEGABYTES));
        brokers.node(broker).set("log.dirs", root.resolve("data").toString());
    }

    VolatileDisk disk(int broker) {
        return Objects.requireNonNull(disks.get(broker));
    }

    void start(Map<String, String> topicConfigs) throws Exception {
        Files.createDirectories(home.resolve("node-1"));
        brokers.node(1).launch();
        Await.until("broker 1 is a member", () -> brokers.node(1).story().contains("Joined cluster"));
        brokers.start(2, 3);
        brokers.node(1).awaitReady(Await.PATIENCE);
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assignment.put(partition, List.of(leaderOf(partition), leaderOf(partition + 1), leaderOf(partition + 2)));
            partitions.add(new TopicPartition(TOPIC, partition));
        }
        brokers.createTopics(new NewTopic(TOPIC, assignment).configs(topicConfigs));
    }

    void createPairsTopic() throws Exception {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int partition = 0; partition < PAIRS; partition++) {
            assignment.put(partition, List.of(leaderOf(partition), leaderOf(partition + 1 + partition / 3)));
            partitions.add(new TopicPartition(PAIRS_TOPIC, partition));
        }
        brokers.createTopics(new NewTopic(PAIRS_TOPIC, assignment).configs(Map.of("min.insync.replicas", "1")));
    }

    /** Starts clients for all topics that have been created. */
    TimedLoad startLoad() {
        return new TimedLoad(brokers.bootstrap(), List.copyOf(partitions));
    }

    /** Returns the number of a port on which a broker listens for the others. */
    String port(int broker, Port port) {
        FatJarNode node = brokers.node(broker);
        return switch (port) {
            case MEMBERSHIP -> node.setting("cluster.listen").replaceFirst(".*:", "");
            case MESSAGES -> node.setting("cluster.messages.port");
            case REPLICATION -> node.setting("replication.port");
        };
    }

    /** Returns the leader before any fault. */
    static int leaderOf(int partition) {
        return partition % 3 + 1;
    }

    @Override
    public void close() throws IOException {
        try {
            Files.writeString(Files.createDirectories(home).resolve("nodes.out"), brokers.story());
        } finally {
            brokers.close();
            disks.values().forEach(VolatileDisk::close);
            networks.close();
        }
    }
}
