package io.millrace.fault.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.Slack;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;

/** One fault on one broker of a fresh cluster, and the limits on how long clients wait because of it. */
final class FailoverRun {
    /** Never the victim. */
    private static final int BYSTANDER = 2;

    private static final Duration SLOW_FSYNC = Duration.ofMillis(500);

    private final FailoverCluster cluster;
    private final TimedLoad load;
    private final int victim;
    private int first;
    private int healed;

    /** A measured time and its limit. */
    record Measurement(String what, long ms, int limitSeconds) {
        boolean isWithinLimit() {
            return ms <= Slack.of(Duration.ofSeconds(limitSeconds)).toMillis();
        }
    }

    interface Step {
        void run() throws Exception;
    }

    FailoverRun(FailoverCluster cluster, TimedLoad load, int victim) {
        this.cluster = cluster;
        this.load = load;
        this.victim = victim;
    }

    List<Measurement> slowDisk() throws Exception {
        delayFsyncs(SLOW_FSYNC, 20);
        int slowSeconds = 0;
        int rate = TimedLoad.RECORDS_PER_SECOND;
        for (int second = 1; first + second * rate <= healed; second++) {
            long medianMs = load.produceWaitsMs(first + (second - 1) * rate, first + second * rate, any -> true)
                    .sorted()
                    .toArray()[rate / 2];
            slowSeconds = medianMs > SLOW_FSYNC.toMillis() / 2 ? second : slowSeconds;
        }
        return List.of(new Measurement("the median write is slow", slowSeconds * 1_000L, 15));
    }

    List<Measurement> hungDisk() throws Exception {
        delayFsyncs(Duration.ofDays(1), 15);
        return List.of(followed(5), longest("writes to partitions that it leads", leader -> leader == victim, 10));
    }

    List<Measurement> freeze() throws Exception {
        suspend(12);
        return List.of(followed(4));
    }

    List<Measurement> pause() throws Exception {
        suspend(7);
        return List.of(new Measurement(
                "consumers", load.consumeWaitsMs(first, healed).max().orElseThrow(), 9));
    }

    List<Measurement> brokenLink() throws Exception {
        apply(
                () -> {
                    cluster.networks.cut(victim, BYSTANDER);
                    cluster.networks.cut(BYSTANDER, victim);
                },
                25,
                () -> {
                    cluster.networks.mend(victim, BYSTANDER);
                    cluster.networks.mend(BYSTANDER, victim);
                });
        return List.of(longest("all writes", any -> true, 10));
    }

    private void delayFsyncs(Duration delay, int seconds) throws Exception {
        apply(() -> cluster.disk(victim).slowDown(delay), seconds, () -> {
            try {
                assertThat(new HttpProbe(cluster.brokers.node(BYSTANDER).http())
                                .get("/admin/alerts")
                                .body())
                        .contains(
                                "Broker " + victim + " is demoted",
                                cluster.brokers.node(victim).setting("log.dirs"));
                if (delay.toSeconds() > seconds) {
                    assertThat(new HttpProbe(cluster.brokers.node(victim).http())
                                    .get("/health/ready")
                                    .status())
                            .isEqualTo(503);
                }
            } finally {
                cluster.disk(victim).slowDown(Duration.ZERO);
            }
        });
    }

    private void suspend(int seconds) throws Exception {
        ChildProcess process = cluster.brokers.node(victim).process();
        apply(() -> process.signal("STOP"), seconds, () -> process.signal("CONT"));
        assertThat(cluster.brokers.story())
                .as("a pause is not blamed on the disk")
                .doesNotContain("Disk I/O", "an fsync in");
    }

    private void apply(Step fault, int seconds, Step repair) throws Exception {
        load.awaitDelivery();
        load.awaitDelivery(); // The backlog from the clients' startup.
        first = load.position();
        fault.run();
        Await.passing(Duration.ofSeconds(seconds));
        healed = load.position();
        repair.run();
        load.awaitDelivery();
        cluster.brokers.awaitInSync(FailoverCluster.TOPIC);
        load.awaitDelivery();
    }

    private Measurement followed(int limitSeconds) {
        return longest("writes to partitions that it follows", leader -> leader != victim, limitSeconds);
    }

    private Measurement longest(String what, IntPredicate leader, int limitSeconds) {
        return new Measurement(
                what, load.produceWaitsMs(first, healed, leader).max().orElseThrow(), limitSeconds);
    }
}
