package io.millrace.fault;

import static io.millrace.fault.ProcessFaults.order;

import io.millrace.fault.Fault.Remedy;
import io.millrace.testkit.Await;
import io.millrace.testkit.Slack;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Single nodes are killed, frozen and cut off at random, each before the last one is whole again, and then all is well: within a calm
 * minute every partition has to be led and written to, and every group served. What waits for something that cannot come any more is
 * found by this. Confined to the thread that runs the faults.
 */
final class Turmoil {
    private static final Duration CALM = Duration.ofMinutes(1);
    private static final int PAUSE_MAX_MS = 6_000;
    private static final long WORTH_A_LOOK_MS = 20_000;

    private final FaultCluster cluster;
    private final RandomGenerator random;
    /** What is wrong with a node, by what puts it right. */
    private final Map<Integer, Remedy> wrong = new HashMap<>();

    private Turmoil(FaultCluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
    }

    static Fault of(Duration lasts) {
        Duration silenceMax = lasts.plus(CALM);
        return new Fault("turmoil " + lasts.toSeconds() + " s", Duration.ZERO, silenceMax, (cluster, random) -> {
            Turmoil turmoil = new Turmoil(cluster, random);
            long endMs = WatchedLoad.nowMs() + lasts.toMillis();
            while (WatchedLoad.nowMs() < endMs) {
                turmoil.next();
                Await.passing(Duration.ofMillis(random.nextInt(PAUSE_MAX_MS)));
            }
            return turmoil::end;
        });
    }

    /** Puts a node right, or does it another harm. */
    private void next() throws Exception {
        int node = order(cluster, random).get(0);
        Remedy remedy = wrong.remove(node);
        if (remedy != null) {
            remedy.apply();
        }
        if (remedy == null || random.nextInt(3) == 0) {
            int kind = random.nextInt(3);
            System.out.println("  node " + node + " is " + (kind == 0 ? "killed" : kind == 1 ? "frozen" : "cut off"));
            wrong.put(node, strike(node, kind));
        }
    }

    private Remedy strike(int node, int kind) throws Exception {
        if (kind == 0) {
            cluster.node(node).kill();
            return () -> cluster.node(node).launch();
        }
        if (kind == 1) {
            cluster.node(node).process().signal("STOP");
            return () -> cluster.node(node).process().signal("CONT");
        }
        return NetworkFaults.isolate(cluster, node);
    }

    private void end() throws Exception {
        for (Remedy remedy : wrong.values()) {
            remedy.apply();
        }
        for (int node = 1; node <= cluster.size(); node++) {
            if (!cluster.node(node).isRunning()) {
                throw new AssertionError("node " + node + " has ended by itself");
            }
        }
        long calmSinceMs = WatchedLoad.nowMs();
        cluster.awaitFullIsr(FaultCluster.TOPIC, Slack.of(CALM));
        for (int group = 0; group < 2 * FaultCluster.GROUP_SHARDS; group++) {
            String name = "calm-" + group;
            Await.until("group " + name + " is served", Slack.of(CALM), () -> isServed(name));
        }
        long tookMs = WatchedLoad.nowMs() - calmSinceMs;
        System.out.printf(Locale.ROOT, "  all was served %.1f s after the turmoil%n", tookMs / 1e3);
        if (tookMs > WORTH_A_LOOK_MS) {
            System.out.println("  what the nodes said is in " + cluster.keepStory("slow-" + calmSinceMs + ".out"));
        }
    }

    private boolean isServed(String group) throws Exception {
        try (Admin admin = cluster.admin()) {
            var offsets = Map.of(new TopicPartition(FaultCluster.TOPIC, 0), new OffsetAndMetadata(0));
            admin.alterConsumerGroupOffsets(group, offsets).all().get();
            return true;
        }
    }
}
