package io.millrace.fault;

import io.millrace.fault.Fault.Remedy;
import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The power of nodes goes: what was not forced is lost, or some of it, in any order. Stateless. */
final class PowerFaults {
    private static final Duration BRIEFLY = Duration.ofSeconds(1);
    private static final Duration ELECTION_PATIENCE = Duration.ofMinutes(2);
    private static final long TRUNCATION_WAIT_MS = 30_000;
    private static final int AFTER_TRUNCATION_MAX_MS = 1_500;

    private PowerFaults() {}

    /** One node loses its power. */
    static Fault ofOne() {
        return new Fault("power cut of one", BRIEFLY, Duration.ofSeconds(10), (cluster, random) -> {
            List<Integer> order = ProcessFaults.order(cluster, random);
            return cut(cluster, order.subList(0, 1), random);
        });
    }

    /** All nodes lose their power at the same moment, as in a data centre that goes dark. */
    static Fault ofAll() {
        return new Fault("power cut of all", Duration.ZERO, Duration.ofSeconds(60), (cluster, random) -> {
            return cut(cluster, ProcessFaults.order(cluster, random), random);
        });
    }

    /**
     * A leader is isolated with records that nobody else has, and truncates them when it returns as a follower. A moment later it loses
     * its power, alone or with all others. The truncated records must not come back.
     */
    static Fault afterTruncation(boolean ofAll) {
        Aim aim = new Aim();
        Fault.Strike strike = (cluster, random) -> {
            int partition = random.nextInt(cluster.partitions());
            int deposed = cluster.leaderOf(partition);
            Set<String> before = truncations(cluster, deposed);
            Remedy reconnect = NetworkFaults.isolate(cluster, deposed);
            try {
                Await.until("another broker leads", ELECTION_PATIENCE, () -> cluster.leaderOf(partition) != deposed);
                Await.passing(BRIEFLY);
            } finally {
                reconnect.apply();
            }
            long endMs = WatchedLoad.nowMs() + TRUNCATION_WAIT_MS;
            while (before.containsAll(truncations(cluster, deposed)) && WatchedLoad.nowMs() < endMs) {
                Await.passing(Duration.ofMillis(100));
            }
            aim.note(!before.containsAll(truncations(cluster, deposed)));
            Await.passing(Duration.ofMillis(random.nextInt(AFTER_TRUNCATION_MAX_MS)));
            return cut(cluster, ofAll ? ProcessFaults.order(cluster, random) : List.of(deposed), random);
        };
        return new Fault(
                "truncation, power cut of " + (ofAll ? "all" : "one"),
                Duration.ZERO,
                Duration.ofSeconds(ofAll ? 60 : 20),
                strike,
                aim);
    }

    private static Set<String> truncations(FaultCluster cluster, int node) {
        return cluster.node(node)
                .story()
                .lines()
                .filter(line -> line.contains("truncating the local log"))
                .collect(Collectors.toSet());
    }

    private static Remedy cut(FaultCluster cluster, List<Integer> nodes, RandomGenerator random) throws Exception {
        for (int node : nodes) {
            cluster.disk(node).cutPower(random.nextInt());
        }
        for (int node : nodes) {
            cluster.node(node).process().destroy();
        }
        return () -> {
            for (int node : nodes) {
                cluster.node(node).kill();
                cluster.disk(node).restorePower();
            }
            ProcessFaults.startAllButOneFirst(cluster, nodes);
        };
    }
}
