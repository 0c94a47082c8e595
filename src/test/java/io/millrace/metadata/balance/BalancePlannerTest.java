package io.millrace.metadata.balance;

import static io.millrace.metadata.balance.SimulatedCluster.GB;
import static io.millrace.metadata.balance.SimulatedCluster.HOUR;
import static io.millrace.metadata.balance.SimulatedCluster.MB;
import static io.millrace.metadata.balance.SimulatedCluster.MINUTE;
import static io.millrace.metadata.balance.SimulatedCluster.TB;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import io.millrace.metadata.balance.SimulatedCluster.Partition;
import io.millrace.testkit.Rounds;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BalancePlannerTest {
    private final SimulatedCluster cluster = new SimulatedCluster();

    @BeforeEach
    void startThreeBrokers() {
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.addBroker(id, TB));
    }

    @Test
    void aFourthBrokerTakesAQuarterOfSmallIdlePartitionsInMinutes() {
        IntStream.range(0, 10).forEach(topic -> cluster.addTopic("topic-" + topic, 60, 3, MB, 0));
        cluster.addBroker(4, TB);

        List<Move> moves = cluster.run(12 * MINUTE);

        assertThat(cluster.replicasOn(4)).hasSizeBetween(435, 450);
        assertThat(moves).filteredOn(move -> move.kind() == Kind.REPLICA).allMatch(move -> move.to() == 4);
        assertThat(moves)
                .filteredOn(move -> move.reason() == Reason.REPLICA_COUNT)
                .isNotEmpty()
                .allMatch(move -> move.explanation().contains("the mean is 450"));
        cluster.run(2 * HOUR);
        assertThat(cluster.leadersOn(4)).hasSizeBetween(145, 165);
        for (int topic = 0; topic < 10; topic++) {
            String name = "topic-" + topic;
            assertThat(cluster.replicasOn(4))
                    .filteredOn(each -> each.topic.equals(name))
                    .hasSizeBetween(40, 50);
        }
    }

    @Test
    void aFourthBrokerTakesAQuarterOfTheDataAndTheLoad() {
        cluster.addTopic("large", 24, 3, 20 * GB, 2 * MB);
        cluster.addTopic("small", 48, 3, MB, 1_000);
        cluster.addBroker(4, TB);

        cluster.run(4 * HOUR);

        assertThat(cluster.replicasOn(4))
                .filteredOn(each -> each.topic.equals("large"))
                .hasSizeBetween(16, 19);
        assertThat(cluster.leadersOn(4))
                .filteredOn(each -> each.topic.equals("large"))
                .hasSize(6);
        assertThat(cluster.replicasOn(4)).hasSizeBetween(53, 55);
        assertThat(cluster.run(4 * HOUR)).isEmpty();
        cluster.run(20 * HOUR);
        assertThat(cluster.replicasOn(4))
                .filteredOn(each -> each.topic.equals("large"))
                .hasSizeBetween(17, 19);
    }

    @Test
    void modeMustDoesNotFillANewBroker() {
        cluster.settings = BalanceSettings.defaults(Mode.MUST);
        cluster.addTopic("orders", 12, 3, MB, MB);
        cluster.addBroker(4, TB);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(cluster.planner.preview(cluster.input()).moves()).anyMatch(move -> move.to() == 4);
    }

    @Test
    void oneHotPartitionOfFiftyMovesNoOther() {
        Partition hot = cluster.addTopic("orders", 50, 3, GB, MB).get(0);
        cluster.run(HOUR);
        hot.bytesIn = 40 * MB;

        List<Move> moves = cluster.run(30 * HOUR);

        assertThat(moves).hasSizeLessThanOrEqualTo(1).allMatch(move -> move.id().equals(hot.id));
    }

    @Test
    void separatesTwoHotLeadersWithin40Minutes() {
        List<Partition> partitions = cluster.addTopic("orders", 30, 3, GB, MB);
        cluster.run(25 * HOUR);
        partitions.get(0).bytesOut = 100 * MB;
        partitions.get(3).bytesOut = 100 * MB;

        List<Move> moves = cluster.run(40 * MINUTE);

        assertThat(moves).singleElement().matches(move -> move.reason() == Reason.HOT_LEADER);
        assertThat(partitions.get(0).state.leader())
                .isNotEqualTo(partitions.get(3).state.leader());
        assertThat(cluster.run(3 * HOUR)).isEmpty();
    }

    @Test
    void evensOutLeaderTrafficThatNoSinglePartitionExplains() {
        cluster.addTopic("orders", 300, 3, GB, MB);
        cluster.leadersOn(1).forEach(partition -> partition.bytesOut = MB);
        assertThat(cluster.run(5 * MINUTE)).isEmpty();
        assertThat(cluster.lastPlan.waits()).extracting(Wait::cause).containsOnly(Cause.OBSERVING);

        List<Move> moves = cluster.run(HOUR);

        assertThat(moves).allMatch(move -> move.kind() == Kind.LEADER);
        assertThat(cluster.leadersOn(1).stream()
                        .mapToLong(each -> each.bytesIn + each.bytesOut)
                        .sum())
                .isBetween(120 * MB, 147 * MB);
    }

    @Test
    void ignoresAShortBurst() {
        cluster.addTopic("orders", 30, 3, GB, MB);
        cluster.run(25 * HOUR);
        cluster.leadersOn(1).forEach(partition -> partition.bytesOut = 20 * MB);
        cluster.run(18 * MINUTE);
        cluster.partitions.values().forEach(partition -> partition.bytesOut = 0);

        cluster.run(HOUR);

        assertThat(cluster.moves).isEmpty();
    }

    @Test
    void spreadsTopicsThatShareNoBroker() {
        cluster.addBroker(4, TB);
        cluster.addTopic(
                "left",
                IntStream.range(0, 16).mapToObj(at -> List.of(1 + at % 2)).toList(),
                MB,
                0);
        cluster.addTopic(
                "right",
                IntStream.range(0, 16).mapToObj(at -> List.of(3 + at % 2)).toList(),
                MB,
                0);

        cluster.run(HOUR);

        for (int id = 1; id <= 4; id++) {
            assertThat(cluster.replicasOn(id)).hasSize(8);
            assertThat(cluster.replicasOn(id))
                    .filteredOn(each -> each.topic.equals("left"))
                    .hasSizeBetween(3, 5);
        }
    }

    @Test
    void waitsWhileAPartitionIsUnderReplicated() {
        Partition lagging = cluster.addTopic("orders", 12, 3, MB, 0).get(5);
        lagging.state = lagging.state.withIsr(List.of(lagging.state.leader()));
        cluster.addBroker(4, TB);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(cluster.lastPlan.waits()).singleElement().satisfies(wait -> {
            assertThat(wait.cause()).isEqualTo(Cause.UNDER_REPLICATED);
            assertThat(wait.example().orElseThrow()).hasToString("orders-5");
            assertThat(wait.explanation()).doesNotContain("orders");
        });
    }

    @Test
    void waitsWhileAReportIsMissing() {
        cluster.addTopic("orders", 12, 3, MB, 0);
        cluster.addBroker(4, TB);
        cluster.node(2).reports = false;

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(cluster.lastPlan.waits()).extracting(Wait::cause).containsExactly(Cause.STALE_REPORT);
    }

    @Test
    void allocationGrowsLinearlyWithThePartitions() {
        int partitions = Rounds.of("partitions", 50_000, 1_000_000);

        long small = bytesAllocatedByAPlan(partitions / 10);
        long large = bytesAllocatedByAPlan(partitions);

        assertThat(large).isLessThan(small * 12).isLessThan(partitions * 1_000L);
    }

    /** Measures a plan that fills one new broker from 100 others, which makes each of them rank its replicas. */
    private static long bytesAllocatedByAPlan(int partitions) {
        SimulatedCluster fleet = new SimulatedCluster();
        IntStream.range(0, 100).forEach(id -> fleet.addBroker(id, "rack-" + id % 4, 100 * TB));
        for (int topic = 0; topic < partitions / 100; topic++) {
            List<List<Integer>> assignment = IntStream.range(0, 100)
                    .mapToObj(at -> List.of(at, (at + 1) % 100, (at + 2) % 100))
                    .toList();
            fleet.addTopic("topic-" + topic, assignment, 500 * MB, 10_000L * (1 + topic % 7));
        }
        fleet.addBroker(100, "rack-0", 100 * TB);
        BalanceInput input = fleet.input();
        fleet.planner.preview(input);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long startBytes = threads.getCurrentThreadAllocatedBytes();
        long startNanos = threads.getCurrentThreadCpuTime();
        assertThat(fleet.planner.preview(input).moves()).isNotEmpty();
        long bytes = threads.getCurrentThreadAllocatedBytes() - startBytes;
        long cpuMs = (threads.getCurrentThreadCpuTime() - startNanos) / 1_000_000;
        System.out.printf(
                Locale.ROOT,
                "A plan for %,d partitions: %d ms of CPU time, %d MB allocated%n",
                partitions,
                cpuMs,
                bytes / MB);
        return bytes;
    }
}
