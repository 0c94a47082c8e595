package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.SequencedLoad;
import io.millrace.fault.SequencedLoad.Kind;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.NetworkNamespaces;
import io.millrace.testkit.NodePlace;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes are killed and cut off while they copy segments to an object store that refuses, loses answers, cuts connections and works late: every record
 * that was acknowledged is read from the first offset on, once and in order, most of them from the store alone.
 *
 * <p>The long form takes more rounds ({@code -Dmillrace.it.tier.rounds=N}) and then waits until the bucket holds what lists name and nothing else.
 */
@Tag("fault")
@Tag("root")
class TieringFaultIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 2;
    private static final int NODES = 3;
    private static final int ROUNDS = Integer.getInteger("millrace.it.tier.rounds", 0);

    /** Segments of 1 MB fill up in about three seconds. */
    private static final int RECORD_BYTES = 4_000;

    private static final long PAUSE_NANOS = 10_000_000;

    private static final Duration CUT = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final StoreFault[] FAULTS = StoreFault.values();

    @Test
    void readsEveryRecordAfterNodesWereKilledAndTheStoreFailed(@TempDir Path home) throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("faults from seed " + seed);
        Random random = new Random(seed);
        Random luck = new Random(random.nextLong());
        try (StoreServer server = new StoreServer(Files.createDirectories(home.resolve("store")))) {
            server.start();
            try (NetworkNamespaces networks = NetworkNamespaces.create(NODES);
                    FaultyStore store = new FaultyStore(server.port(), networks.testHost()).unreliable();
                    FatJarCluster cluster = new FatJarCluster(home, places(networks), settings(home, store.url()))) {
                cluster.start(all());
                cluster.createTopics(new NewTopic(TOPIC, PARTITIONS, (short) NODES)
                        .configs(Map.of(
                                "remote.storage.enable", "true",
                                "segment.bytes", "1048576",
                                "local.retention.bytes", "1048576",
                                "retention.ms", "-1")));
                store.faults(
                        (method, path) -> luck.nextInt(4) == 0 ? FAULTS[luck.nextInt(FAULTS.length)] : StoreFault.NONE);

                try (SequencedLoad load = new SequencedLoad(
                        Kind.IDEMPOTENT, cluster.bootstrap(), TOPIC, PARTITIONS, RECORD_BYTES, PAUSE_NANOS)) {
                    awaitFewerFiles(cluster);
                    cluster.node(leader(cluster, random.nextInt(PARTITIONS)))
                            .process()
                            .kill();
                    awaitFewerFiles(cluster); // The next leader goes on with the copies.
                    killAll(cluster);
                    for (int round = 0; round < ROUNDS; round++) {
                        awaitFewerFiles(cluster);
                        int leader = leader(cluster, random.nextInt(PARTITIONS));
                        switch (random.nextInt(5)) {
                            case 0 -> killAll(cluster);
                            case 1 -> cutOff(networks, leader, others(leader));
                            case 2 ->
                                cutOff(networks, leader, List.of(NetworkNamespaces.TEST)); // With it goes the store.
                            default -> {
                                cluster.node(leader).process().kill();
                                cluster.start(leader);
                            }
                        }
                    }

                    store.faults((method, path) -> StoreFault.NONE);
                    // A leader that was cut off tells old ends until it hears of the next one: who knows a new topic
                    // has heard of it.
                    cluster.createTopics(new NewTopic("last", 1, (short) NODES));
                    load.stopAndCheck();
                } catch (AssertionError failed) {
                    System.out.println(cluster.story());
                    throw failed;
                }
                BucketContents bucket = new BucketContents(server);
                assertThat(bucket.missing()).isEmpty();
                if (ROUNDS > 0) {
                    Await.until("nothing is left behind in the bucket", PATIENCE, bucket::unnamed, List::isEmpty);
                    assertThat(bucket.missing()).isEmpty();
                }
            }
        }
    }

    private static Map<String, String> settings(Path home, String store) throws IOException {
        Map<String, String> settings = new HashMap<>(StoreServer.settings(store));
        Path authority = home.resolve("cluster-ca.pem");
        Files.writeString(authority, ClusterCaFile.create(Instant.now()).secretPem());
        settings.put("cluster.ca", authority.toString());
        settings.put("remote.log.manager.task.interval.ms", "200");
        settings.put("remote.delete.delay.ms", "1000");
        settings.put("remote.orphan.age.ms", "10000");
        settings.put("log.retention.check.interval.ms", "500");
        return settings;
    }

    private static int[] all() {
        return IntStream.rangeClosed(1, NODES).toArray();
    }

    private static List<NodePlace> places(NetworkNamespaces networks) {
        return Arrays.stream(all()).mapToObj(networks::place).toList();
    }

    private static List<Integer> others(int node) {
        return Arrays.stream(all()).boxed().filter(other -> other != node).toList();
    }

    private static void cutOff(NetworkNamespaces networks, int node, List<Integer> from) throws Exception {
        for (int other : from) {
            networks.cut(node, other);
            networks.cut(other, node);
        }
        Await.passing(CUT);
        for (int other : from) {
            networks.mend(node, other);
            networks.mend(other, node);
        }
    }

    private static void killAll(FatJarCluster cluster) throws Exception {
        for (int node : all()) {
            cluster.node(node).process().destroy();
        }
        for (int node : all()) {
            cluster.node(node).process().kill();
        }
        cluster.start(all());
    }

    /** Returns when files of each partition were deleted that are there now. */
    private static void awaitFewerFiles(FatJarCluster cluster) {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                TopicPartition one = new TopicPartition(TOPIC, partition);
                long before = Await.until("somebody tells", PATIENCE, () -> firstOnDisk(admin, one), offset -> true);
                Await.slowlyUntil("files of " + one + " go", PATIENCE, () -> firstOnDisk(admin, one) > before);
            }
        }
    }

    private static long firstOnDisk(Admin admin, TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static int leader(FatJarCluster cluster, int partition) {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            return Await.until(
                    "somebody leads",
                    PATIENCE,
                    () -> Objects.requireNonNull(admin.describeTopics(List.of(TOPIC))
                                    .allTopicNames()
                                    .get()
                                    .get(TOPIC))
                            .partitions()
                            .get(partition)
                            .leader()
                            .id(),
                    id -> id > 0);
        }
    }
}
