package io.millrace.metadata.balance;

import static io.millrace.metadata.balance.SimulatedCluster.HOUR;
import static io.millrace.metadata.balance.SimulatedCluster.MINUTE;
import static io.millrace.metadata.balance.SimulatedCluster.TB;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** A random fleet that grows to 100 brokers and loses some, with the default thresholds. */
@Tag("slow")
class FleetSimulationTest {
    private static final int FIRST_BROKERS = 96;
    private static final int ADDED_BROKERS = 6;

    /** Replacing the last lost broker takes a few hours, and balancing then lasts for 25. */
    private static final long SETTLING_MS = 32 * HOUR;

    private final SimulatedCluster cluster = new SimulatedCluster();

    @SeededTest(rounds = 1, longRounds = 12)
    void settlesAndThenMovesNothingForADay(int repetition) {
        Random random = Seeds.random("fleet", repetition);
        int racks = random.nextInt(3, 6);
        addBrokers(0, FIRST_BROKERS, racks, random);
        addTopics(random);
        cluster.tickMs = 4 * MINUTE;
        cluster.run(HOUR);
        addBrokers(FIRST_BROKERS, ADDED_BROKERS, racks, random);
        cluster.run(HOUR);
        int lost = random.nextInt(FIRST_BROKERS);
        cluster.stop(lost);
        cluster.run(2 * HOUR);
        int lostWhileFilling = FIRST_BROKERS + random.nextInt(ADDED_BROKERS);
        cluster.stop(lostWhileFilling);
        cluster.run(SETTLING_MS);

        double fullest = 0;
        Map<Integer, Double> traffic = new TreeMap<>();
        Map<PartitionId, Double> partitionTraffic = new HashMap<>();
        for (int hour = 0; hour < Rounds.of("hours", 24, 48); hour++) {
            assertThat(cluster.run(HOUR)).as("moves in hour %d", hour).isEmpty();
            fullest = Math.max(fullest, SimulatedCluster.maxDiskPercent(cluster.reports().values().stream()));
            for (SimulatedCluster.Partition partition : cluster.partitions.values()) {
                double rate = (double) partition.bytesIn + partition.bytesOut;
                traffic.merge(partition.state.leader(), rate, Double::sum);
                partitionTraffic.merge(partition.id, rate, Double::sum);
            }
        }

        DoubleSummaryStatistics led =
                traffic.values().stream().mapToDouble(sum -> sum).summaryStatistics();
        System.out.printf(
                Locale.ROOT,
                "%d racks, fullest disk %.0f%%, leader traffic %.2f to %.2f of the mean, moves %s%n",
                racks,
                fullest,
                led.getMin() / led.getAverage(),
                led.getMax() / led.getAverage(),
                cluster.moves.stream().collect(groupingBy(Move::reason, TreeMap::new, counting())));
        assertThat(fullest).isLessThan(cluster.settings.diskHighPercent());
        assertThat(cluster.partitions.values())
                .allMatch(partition -> cluster.racks(partition.state.replicas()) == 3)
                .allMatch(partition -> partition.state.isr().size() == 3 && !partition.state.reassigning());
        assertThat(cluster.replicasOn(lost)).isEmpty();
        assertThat(cluster.replicasOn(lostWhileFilling)).isEmpty();
        assertThat(traffic).hasSize(100);
        // A partition cannot be divided, so a broker may exceed the threshold by one.
        assertThat(led.getMax())
                .isLessThan(led.getAverage() * (1 + cluster.settings.startPercent() / 100.0)
                        + Collections.max(partitionTraffic.values()));
        for (int id : traffic.keySet()) {
            assertThat(cluster.replicasOn(id)).hasSizeGreaterThan(cluster.partitions.size() * 3 / 100 / 2);
        }
    }

    private void addBrokers(int first, int count, int racks, Random random) {
        for (int id = first; id < first + count; id++) {
            cluster.addBroker(id, "rack-" + random.nextInt(racks), random.nextInt(2, 5) * TB);
        }
    }

    /** One topic in ten was assigned by hand, to a few brokers and without regard to racks. */
    private void addTopics(Random random) {
        RandomWorkload workload = new RandomWorkload(random);
        List<Integer> ids = new ArrayList<>(cluster.nodes.keySet());
        for (int topic = 0; cluster.partitions.size() < 2_000; topic++) {
            int count = (int) Math.exp(random.nextDouble(5));
            if (random.nextInt(10) > 0) {
                workload.add(cluster.addTopic("topic-" + random.nextInt(), count, 3, 0, 0));
                continue;
            }
            Collections.shuffle(ids, random);
            List<List<Integer>> assignment = IntStream.range(0, count)
                    .mapToObj(at -> List.of(ids.get(at % 12), ids.get((at + 1) % 12), ids.get((at + 2) % 12)))
                    .toList();
            workload.add(cluster.addTopic("manual-" + topic, assignment, 0, 0));
        }
        workload.fill(0.5
                * cluster.nodes.values().stream()
                        .mapToLong(node -> node.dirCapacityBytes)
                        .sum());
        cluster.workload = workload;
    }
}
