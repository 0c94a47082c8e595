package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.history.Verdict;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.Slack;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Lets one fault after the other strike a cluster under load, and judges at the end. Owned by one thread. */
final class FaultRun {
    private static final int FLOW_RECORDS = 100;

    /** Shorter ones are not worth a word. */
    private static final long TOLD_SILENCE_MS = 2_000;

    private static final double NORMAL_FAILURE_TIMEOUT_SECONDS = 5;
    private static final String FAILURE_TIMEOUT = "millrace_failure_detection_timeout_seconds ";

    private final FaultCluster cluster;
    private final WatchedLoad load;
    private final RandomGenerator random;
    private final List<Struck> struck = new ArrayList<>();

    /** A fault that struck, with the times at which it did, was put right, and left no trace any more. */
    private record Struck(Fault fault, long beganMs, long healedMs, long inSyncMs, long endedMs, Duration backoff) {}

    FaultRun(FaultCluster cluster, WatchedLoad load, RandomGenerator random) {
        this.cluster = cluster;
        this.load = load;
        this.random = random;
    }

    /** Lets a fault strike while records flow, puts it right, and returns when the cluster is whole again. */
    void strike(Fault fault) throws Exception {
        load.awaitFlow(FLOW_RECORDS);
        Duration backoff = failureDetectionBackoff();
        if (!backoff.isZero()) {
            System.out.printf(
                    "failure detection has backed off, so %s s more silence is allowed%n", backoff.toSeconds());
        }
        System.out.printf(Locale.ROOT, "%tT %s%n", Instant.now().atZone(ZoneId.systemDefault()), fault.name());
        long beganMs = WatchedLoad.nowMs();
        Fault.Remedy remedy = fault.strike().on(cluster, random);
        Await.passing(fault.lasts());
        long healedMs = WatchedLoad.nowMs();
        remedy.apply();
        cluster.awaitFullIsr();
        long inSyncMs = WatchedLoad.nowMs();
        if (Balancing.ENABLED) {
            awaitReadyBrokers();
        }
        load.awaitFlow(FLOW_RECORDS);
        struck.add(new Struck(fault, beganMs, healedMs, inSyncMs, WatchedLoad.nowMs(), backoff));
        System.out.printf(
                Locale.ROOT,
                "%s: struck %.1f s ago, in sync %.1f s after it was put right%n",
                fault.name(),
                (WatchedLoad.nowMs() - beganMs) / 1e3,
                (inSyncMs - healedMs) / 1e3);
        System.out.println("silent: " + load.silences(TOLD_SILENCE_MS, beganMs, WatchedLoad.nowMs()));
        long allowedMs = Slack.of(fault.silenceMax()).plus(backoff).toMillis();
        load.silences(allowedMs, beganMs, WatchedLoad.nowMs())
                .forEach(silence -> FaultReport.announce(fault.name() + ": no writes to " + silence));
    }

    /** Complete ISRs do not show that a broker has recovered, if the balancer has moved its replicas to other brokers. */
    private void awaitReadyBrokers() {
        for (String http : cluster.https()) {
            HttpProbe probe = new HttpProbe(http);
            Await.untilAsserted(http + " is ready", FaultCluster.PATIENCE, () -> {
                HttpProbe.Answer response = probe.get("/health/ready");
                assertThat(response.status()).as(response.body()).isEqualTo(200);
            });
        }
    }

    /** Returns by how much the brokers have lengthened their failure detection timeout, at most. */
    private Duration failureDetectionBackoff() {
        double seconds = NORMAL_FAILURE_TIMEOUT_SECONDS;
        for (String http : cluster.https()) {
            String metrics = Await.until(
                            http + " serves metrics",
                            FaultCluster.PATIENCE,
                            () -> new HttpProbe(http).get("/metrics"),
                            any -> true)
                    .body();
            for (String line : metrics.lines()
                    .filter(each -> each.startsWith(FAILURE_TIMEOUT))
                    .toList()) {
                seconds = Math.max(seconds, Double.parseDouble(line.substring(FAILURE_TIMEOUT.length())));
            }
        }
        return Duration.ofSeconds(Math.round(seconds - NORMAL_FAILURE_TIMEOUT_SECONDS));
    }

    /** Stops the load, compares everything with everything, and adds it all up. */
    FaultReport finish() throws Exception {
        return finish(Verdict.BLANK);
    }

    /** As without it, together with what else was judged. */
    FaultReport finish(Verdict others) throws Exception {
        Verdict verdict = load.stopAndJudge().and(cluster.compareReplicas()).and(others);
        FaultReport report = new FaultReport(verdict);
        for (Struck one : struck) {
            report.add(
                    one.fault(),
                    load.longestSilenceMs(one.beganMs(), one.endedMs()),
                    one.inSyncMs() - one.healedMs(),
                    one.backoff());
        }
        return report;
    }
}
