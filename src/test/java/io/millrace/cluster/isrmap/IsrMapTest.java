package io.millrace.cluster.isrmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cluster.isrmap.ReplicaReport.Follower;
import io.millrace.cluster.isrmap.ReplicaReport.Leadership;
import io.millrace.cluster.isrmap.ReplicaReport.Load;
import io.millrace.cluster.isrmap.ReplicaReport.Offsets;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.FakeSharedMap;
import io.millrace.testkit.ManualClock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IsrMapTest {
    private static final TopicId ORDERS = new TopicId(Long.MIN_VALUE, -7);
    private static final TopicId CLICKS = new TopicId(Long.MAX_VALUE, 9);
    private static final BrokerStatus STATUS =
            new BrokerStatus(1.5, List.of(new LogDirReport("/data", 1L << 40, 1L << 39, false, 3)), List.of());

    private final Set<String> unwritable = new HashSet<>();
    private final Set<String> missingAtReader = new HashSet<>();
    private final FakeSharedMap map = new FakeSharedMap() {
        @Override
        public void put(String key, byte[] value) {
            if (unwritable.contains(key)) {
                throw new IllegalStateException("the owner of " + key + " left");
            }
            super.put(key, value);
        }
    };
    private final SharedMap readersCopy = new FakeSharedMap() {
        @Override
        public Optional<byte[]> get(String key) {
            return missingAtReader.contains(key) ? Optional.empty() : map.get(key);
        }
    };
    private final FakeCluster cluster = new FakeCluster();
    private final ManualClock clock = new ManualClock(0);
    private final IsrMapReader reader = new IsrMapReader(readersCopy, cluster, clock);
    private final IsrMapWriter writer = join(1);

    @Test
    void carriesEveryField() {
        BrokerStatus status = new BrokerStatus(
                12.25,
                List.of(
                        new LogDirReport(
                                "/ä",
                                -1,
                                -1,
                                true,
                                Optional.of("unreadable"),
                                0,
                                OptionalDouble.empty(),
                                Optional.empty()),
                        new LogDirReport(
                                "/b",
                                100,
                                7,
                                false,
                                Optional.empty(),
                                2,
                                OptionalDouble.of(0.5),
                                Optional.of(new LogDirReport.LowSpace(true, "free space")))),
                List.of(new BrokerStatus.Check("heap", false, "is full")));
        ReplicaReport leader = new ReplicaReport(
                new PartitionId(ORDERS, 300),
                4,
                1,
                1L << 41,
                new Offsets(5, 90, 95, 100),
                new Load(0.2, 10, 20),
                new Load(1e12, 1L << 50, 3),
                Optional.of(new Leadership(List.of(new Follower(2, true, 5), new Follower(3, false, 95)))));
        ReplicaReport follower = replica(CLICKS, 0, 1);
        writer.stage(0, List.of(leader, follower));

        publishTwice(writer, status);

        BrokerReport report = reader.report(1).orElseThrow();
        assertThat(report.status()).isEqualTo(status);
        assertThat(report.replicas()).containsExactly(leader, follower);
        assertThat(reader.report(1, CLICKS::equals).orElseThrow().replicas()).containsExactly(follower);
        assertThat(reader.withTraffic(1).orElseThrow().replicas()).containsExactly(leader);
        assertThat(reader.summary(1).orElseThrow().replicas()).isEmpty();
    }

    @Test
    void idleBrokerWithThirtyThousandReplicasWritesOnlyASmallHeartbeat() {
        IntStream.range(0, 120).forEach(shard -> writer.stage(shard, shard(shard)));
        publishTwice(writer, STATUS);
        assertThat(map.takeBytes()).as("bytes of the full report").isLessThan(30_000 * 24);
        map.takePuts();

        writer.stage(7, shard(7));
        publish(writer, STATUS);

        assertThat(map.takePuts()).isOne();
        assertThat(map.takeBytes()).isLessThan(256);
        assertThat(reader.report(1).orElseThrow().replicas()).hasSize(30_000);
    }

    @Test
    void measuresAgeFromTheLastPollThatDidNotFindTheReport() {
        publishTwice(writer, STATUS);

        for (int second = 0; second < 60; second++) {
            poll();
        }

        assertThat(reader.summary(1).orElseThrow().ageMs()).isEqualTo(61_000);
    }

    @Test
    void doesNotTrustAHeartbeatOfUnknownAge() {
        writer.publish(STATUS);

        poll();
        poll();

        assertThat(reader.summary(1)).isEmpty();
    }

    @Test
    void dropsTheReportOfADepartedOrRestartedBroker() {
        IsrMapWriter second = join(2);
        publishTwice(writer, STATUS);
        publishTwice(second, STATUS);

        cluster.leave(2);
        cluster.leave(1);
        join(1);
        publishTwice(writer, STATUS); // The old process is still writing.

        assertThat(reader.summary(1)).isEmpty();
        assertThat(reader.summary(2)).isEmpty();
    }

    @Test
    void keepsThePreviousReportUntilAllShardsOfTheNextHaveArrived() {
        writer.stage(0, List.of(replica(ORDERS, 0, 1)));
        writer.stage(1, List.of(replica(ORDERS, 1, 1)));
        publishTwice(writer, STATUS);
        missingAtReader.add("1/1");
        writer.stage(0, List.of(replica(ORDERS, 0, 2)));
        writer.stage(1, List.of(replica(ORDERS, 1, 2)));

        publish(writer, STATUS);

        assertThat(sizes()).containsExactly(1L, 1L);
        missingAtReader.clear();
        poll();
        assertThat(sizes()).containsExactly(2L, 2L);
        assertThat(reader.summary(1).orElseThrow().ageMs()).isEqualTo(2_000);
    }

    @Test
    void repairsOlderEntriesThatAMergeRestored() {
        writer.stage(0, List.of(replica(ORDERS, 0, 1)));
        publishTwice(writer, STATUS);
        byte[] oldShard = map.get("1/0").orElseThrow();
        writer.stage(0, List.of(replica(ORDERS, 0, 2)));
        writer.publish(STATUS);
        map.put("1/0", oldShard);
        poll();

        publish(writer, STATUS);

        assertThat(sizes()).containsExactly(2L);
    }

    @Test
    void continuesAfterAWriteFailedHalfway() {
        publishTwice(writer, STATUS);
        unwritable.add("1/1");
        writer.stage(0, List.of(replica(ORDERS, 0, 1)));
        writer.stage(1, List.of(replica(ORDERS, 1, 1)));
        assertThatThrownBy(() -> writer.publish(STATUS)).isInstanceOf(IllegalStateException.class);
        unwritable.clear();
        writer.stage(0, List.of(replica(ORDERS, 0, 2)));

        publish(writer, STATUS);

        assertThat(sizes()).containsExactly(2L, 1L);
    }

    @Test
    void makesABrokerRewriteAShardThatOneCopyLost() {
        IsrMapCleaner cleaner = new IsrMapCleaner(map, cluster, reader, join(2), 2);
        missingAtReader.add("1/0");
        writer.stage(0, List.of(replica(ORDERS, 0, 1)));
        IntStream.range(0, IsrMapCleaner.INTERVAL_REPORTS).forEach(report -> publish(writer, STATUS));
        map.takePuts();

        cleaner.clean();
        writer.publish(STATUS);

        assertThat(map.takePuts()).as("the shard and the heartbeat").isEqualTo(2);
    }

    @Test
    void removesTheEntriesOfDepartedBrokersAndEarlierProcesses() {
        IsrMapWriter earlier = join(2);
        for (IsrMapWriter each : List.of(writer, earlier)) {
            each.stage(0, shard(0));
            each.stage(1, shard(1));
            publishTwice(each, STATUS);
        }
        cluster.leave(1);
        cluster.leave(2);
        join(3); // The oldest member has a version that publishes nothing.
        IsrMapWriter restarted = join(2);
        restarted.stage(0, shard(0));
        publishTwice(restarted, STATUS);

        new IsrMapCleaner(map, cluster, reader, restarted, 2).clean();

        assertThat(map.keys()).containsExactlyInAnyOrder("2", "2/0");
    }

    @Test
    void ignoresALaterFormat() {
        publishTwice(writer, STATUS);
        map.put("1", new EntryOutput().number(2).text("anything").toBytes());

        poll();

        assertThat(reader.summary(1).orElseThrow().ageMs()).isEqualTo(2_000);
    }

    private IsrMapWriter join(int nodeId) {
        UUID incarnation = UUID.randomUUID();
        cluster.join(nodeId, incarnation);
        return new IsrMapWriter(map, nodeId, incarnation);
    }

    private void poll() {
        clock.advanceMs(IsrMapReader.POLL_MS);
        reader.poll();
    }

    private void publish(IsrMapWriter from, BrokerStatus status) {
        from.publish(status);
        poll();
    }

    private void publishTwice(IsrMapWriter from, BrokerStatus status) {
        publish(from, status);
        publish(from, status);
    }

    private List<Long> sizes() {
        return reader.report(1).orElseThrow().replicas().stream()
                .map(ReplicaReport::sizeBytes)
                .toList();
    }

    private static List<ReplicaReport> shard(int index) {
        return IntStream.range(0, 250)
                .mapToObj(slot -> replica(ORDERS, index * 250 + slot, 0))
                .toList();
    }

    private static ReplicaReport replica(TopicId topic, int partition, long sizeBytes) {
        return new ReplicaReport(
                new PartitionId(topic, partition),
                0,
                0,
                sizeBytes,
                Offsets.EMPTY,
                Load.NONE,
                Load.NONE,
                Optional.empty());
    }
}
