package io.millrace.feature.mirror.fault;

import io.millrace.fault.WatchedLoad;
import io.millrace.fault.history.PartitionHistory;
import io.millrace.fault.history.ReplicaComparison;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * Two clusters of three nodes with 100 ms between them, of which one copies the other and takes over, in turn: planned, and when the other is
 * gone. Nodes of both are killed meanwhile. The same histories go on from one side to the other and are judged at the end of each turn.
 * Run by hand: {@code RegionSuite <minutes> <seed> <dir>}; exits with 1 when something was lost that should not be.
 */
final class RegionSuite implements AutoCloseable {
    private static final String TOPIC = "watched";
    private static final String[] TOPICS = {TOPIC, UnevenLoad.DELETED, UnevenLoad.COMPACTED};
    private static final int ROUND_TRIP_MS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int FLOW_RECORDS = 200;

    private final Random random;
    private final int partitions;
    private Region source;
    private Region copy;
    private List<PartitionHistory> histories;
    private final UnevenLogs uneven;

    RegionSuite(Path home, int partitions, Random random) throws Exception {
        this.random = random;
        this.partitions = partitions;
        this.uneven = new UnevenLogs(partitions);
        this.source = new Region(Files.createDirectories(home.resolve("east")), ROUND_TRIP_MS);
        this.copy = new Region(Files.createDirectories(home.resolve("west")), ROUND_TRIP_MS);
        this.histories = IntStream.range(0, partitions)
                .mapToObj(partition -> new PartitionHistory(TOPIC + "-" + partition))
                .toList();
        source.start();
        copy.start();
        source.nodes()
                .createTopics(new NewTopic(TOPIC, partitions, (short) Region.NODES)
                        .configs(Map.of("min.insync.replicas", "2", "segment.bytes", "1048576")));
        source.nodes().createTopics(UnevenLoad.topics(partitions, Region.NODES));
        copy.follow(source, false, TOPICS);
    }

    public static void main(String[] args) throws Exception {
        long endMs = WatchedLoad.nowMs() + (long) (Double.parseDouble(args[0]) * 60_000);
        Verdict verdict = Verdict.BLANK;
        try (RegionSuite suite =
                new RegionSuite(Path.of(args[2]).toAbsolutePath(), 3, new Random(Long.parseLong(args[1])))) {
            do {
                verdict = verdict.and(suite.handOver(3)).and(suite.takeOver(2));
            } while (WatchedLoad.nowMs() < endMs && verdict.isClean());
        }
        System.out.println(verdict);
        System.exit(verdict.isClean() ? 0 : 1);
    }

    /** Lets records flow while nodes of both sides are killed, and hands over with nothing lost. */
    Verdict handOver(int kills) throws Exception {
        try (WatchedLoad load = new WatchedLoad(source.nodes().bootstrap(), TOPIC, histories);
                UnevenLoad mixed = new UnevenLoad(source.nodes().bootstrap(), partitions, random.nextLong())) {
            disturb(load, kills);
            load.stop();
            mixed.stop();
        }
        copy.promote(false);
        Verdict verdict = judge(copy).and(compare()).and(uneven.compare(source, copy));
        System.out.printf("%s has handed over to %s: %s%n", source, copy, verdict);
        swap();
        return verdict;
    }

    /** Kills a whole side under load; the other one takes over with what it has, and the first comes back as its copy. */
    Verdict takeOver(int kills) throws Exception {
        try (WatchedLoad load = new WatchedLoad(source.nodes().bootstrap(), TOPIC, histories);
                UnevenLoad mixed = new UnevenLoad(source.nodes().bootstrap(), partitions, random.nextLong())) {
            disturb(load, kills);
            mixed.abandon();
            source.vanish();
        }
        copy.promote(true);
        List<Long> ends = copy.ends(TOPIC, partitions);
        long acknowledged = acknowledged();
        histories = IntStream.range(0, partitions)
                .mapToObj(partition -> histories.get(partition).upTo(ends.get(partition)))
                .toList();
        Verdict verdict = judge(copy);
        System.out.printf(
                "%s has taken over from %s without the last %s records: %s%n",
                copy, source, acknowledged - acknowledged(), verdict);
        source.start();
        swap();
        return verdict;
    }

    private long acknowledged() {
        return histories.stream()
                .mapToLong(history -> history.acknowledged().size())
                .sum();
    }

    /** What led is the copy now, and what it alone had is cut. */
    private void swap() {
        Region led = source;
        source = copy;
        copy = led;
        System.out.println(
                copy + " follows: " + copy.follow(source, true, TOPICS).encode());
    }

    private void disturb(WatchedLoad load, int kills) throws Exception {
        load.awaitFlow(FLOW_RECORDS);
        for (int kill = 0; kill < kills; kill++) {
            Region struck = random.nextBoolean() ? source : copy;
            int node = 1 + random.nextInt(Region.NODES);
            System.out.println("  node " + node + " of " + struck + " is killed");
            struck.nodes().node(node).kill();
            load.awaitFlow(FLOW_RECORDS);
            struck.start();
            source.nodes().awaitInSync(TOPIC);
            load.awaitFlow(FLOW_RECORDS);
        }
    }

    /** Compares what clients saw with the logs of a side; the histories go on afterwards. */
    private Verdict judge(Region region) {
        Verdict verdict = WatchedLoad.judge(
                region.nodes().bootstrap(),
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                        .toList(),
                histories);
        histories = histories.stream()
                .map(history -> history.upTo(Long.MAX_VALUE - 1))
                .toList();
        return verdict;
    }

    /** All six replicas of each partition, byte for byte. */
    private List<Violation> compare() throws IOException {
        List<Violation> all = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            String name = TOPIC + "-" + partition;
            Map<Integer, Path> replicas = new TreeMap<>();
            source.replicas(name).forEach(replica -> replicas.put(replicas.size() + 1, replica));
            copy.replicas(name).forEach(replica -> replicas.put(replicas.size() + 1, replica));
            try {
                Await.until(
                        "replicas are equal", PATIENCE, () -> ReplicaComparison.compare(name, replicas), List::isEmpty);
            } catch (AssertionError never) {
                all.addAll(ReplicaComparison.compare(name, replicas));
            }
        }
        return all;
    }

    @Override
    public void close() {
        source.close();
        copy.close();
    }
}
