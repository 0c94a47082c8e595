package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Faults of whole processes. Stateless. */
final class ProcessFaults {
    private static final Duration RENEWAL_PATIENCE = Duration.ofMinutes(1);
    private static final Duration STOP_PATIENCE = Duration.ofMinutes(3);
    private static final int AUTHORITY_STEPS = 3;
    private static final Duration BRIEFLY = Duration.ofSeconds(3);

    private ProcessFaults() {}

    /** The leader of some partition is killed. */
    static Fault killLeader() {
        return new Fault("kill -9 leader", BRIEFLY, Duration.ofSeconds(10), (cluster, random) -> {
            int leader = anyLeader(cluster, random);
            cluster.node(leader).kill();
            return () -> cluster.start(leader);
        });
    }

    /** As many are killed at once as the others can do without: one of three, two of five, three of seven. */
    static Fault killMinority() {
        // A minority of the brokers can hold most replicas of a partition, which then waits for their restart.
        Duration silenceMax = Duration.ofSeconds(FaultCluster.SPARSE ? 60 : 20);
        return new Fault("kill -9 a minority", BRIEFLY, silenceMax, (cluster, random) -> {
            List<Integer> killed = order(cluster, random).subList(0, (cluster.size() - 1) / 2);
            for (int node : killed) {
                cluster.node(node).process().destroy();
            }
            return () -> {
                for (int node : killed) {
                    cluster.node(node).kill();
                }
                cluster.start(killed);
            };
        });
    }

    /** Two are killed at once: of three nodes none acknowledges anything until one of them is back. */
    static Fault killTwo() {
        return new Fault("kill -9 two", BRIEFLY, Duration.ofSeconds(60), (cluster, random) -> {
            List<Integer> order = order(cluster, random);
            cluster.node(order.get(0)).kill();
            cluster.node(order.get(1)).kill();
            return () -> cluster.start(order.get(0), order.get(1));
        });
    }

    /** All are killed at once. All but one begin again and lead everything; the last one comes later. */
    static Fault killAll() {
        return new Fault("kill -9 all", Duration.ZERO, Duration.ofSeconds(60), (cluster, random) -> {
            List<Integer> order = order(cluster, random);
            for (int node : order) {
                cluster.node(node).kill();
            }
            return () -> startAllButOneFirst(cluster, order);
        });
    }

    /** The last one may be away for long: the others have to lead everything without it. */
    static void startAllButOneFirst(FaultCluster cluster, List<Integer> stopped) throws Exception {
        List<Integer> order = new ArrayList<>(stopped);
        if (FaultCluster.SPARSE) {
            Collections.reverse(order); // The broker that stopped last may be the only member of an ISR.
        }
        List<Integer> first = order.subList(0, Math.max(order.size() - 1, 1));
        cluster.start(first);
        for (int partition = 0; partition < cluster.partitions(); partition++) {
            cluster.leaderOf(partition);
        }
        cluster.start(order.subList(first.size(), order.size()));
    }

    /** One after the other is stopped and started, without an error for anybody. */
    static Fault rollingRestart() {
        return new Fault("rolling restart", Duration.ZERO, Duration.ofSeconds(5), (cluster, random) -> {
            restartInTurn(cluster, random);
            return () -> {};
        });
    }

    private static void restartInTurn(FaultCluster cluster, RandomGenerator random) throws Exception {
        for (int node : order(cluster, random)) {
            restart(cluster, node);
        }
    }

    private static void restart(FaultCluster cluster, int node) throws Exception {
        assertThat(cluster.node(node).terminate(STOP_PATIENCE)).isZero();
        cluster.start(node);
        cluster.awaitFullIsr();
    }

    /** The nodes get another key to know each other by, in the steps that it takes, and go on understanding each other. */
    static Fault newAuthority() {
        return new Fault("new authority", Duration.ZERO, Duration.ofSeconds(5), (cluster, random) -> {
            for (int step = 1; step <= AUTHORITY_STEPS; step++) {
                cluster.renewAuthority();
                int renewed = step;
                for (int node = 1; node <= cluster.size(); node++) {
                    int id = node;
                    Await.until(
                            "node " + id + " uses new keys",
                            RENEWAL_PATIENCE,
                            () -> renewals(cluster.node(id).story()) >= renewed);
                }
            }
            restart(cluster, 1 + random.nextInt(cluster.size()));
            return () -> {};
        });
    }

    private static long renewals(String story) {
        return story.lines()
                .filter(line -> line.contains("Reloaded the inter-broker TLS keys"))
                .count();
    }

    /** A leader is frozen, with all its connections open, and goes on where it was. */
    static Fault pauseLeader(Duration lasts) {
        return new Fault(
                "SIGSTOP leader " + lasts.toSeconds() + " s", lasts, Duration.ofSeconds(20), (cluster, random) -> {
                    int leader = anyLeader(cluster, random);
                    cluster.node(leader).process().signal("STOP");
                    return () -> cluster.node(leader).process().signal("CONT");
                });
    }

    static int anyLeader(FaultCluster cluster, RandomGenerator random) throws Exception {
        return cluster.leaderOf(random.nextInt(cluster.partitions()));
    }

    static List<Integer> order(FaultCluster cluster, RandomGenerator random) {
        List<Integer> order = new ArrayList<>(cluster.nodeIds());
        Collections.shuffle(order, new Random(random.nextLong()));
        return order;
    }
}
