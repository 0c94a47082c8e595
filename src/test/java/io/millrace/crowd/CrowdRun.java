package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.Slack;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Runs crowds in sequence beside {@link BystanderClients}, then stops all brokers with SIGTERM, restarts them and checks the data. */
final class CrowdRun {
    /** For one bystander round trip: produce, consume and commit. */
    private static final Duration ROUND_TRIP_LIMIT = Slack.of(Duration.ofSeconds(5));

    private static final Duration STOP_LIMIT = Slack.of(Duration.ofSeconds(30));

    private CrowdRun() {}

    static void run(Path home, int nodes, Map<String, Crowd> crowds, Consumer<String> report) throws Exception {
        Map<String, String> settings = new HashMap<>();
        crowds.values().forEach(crowd -> settings.putAll(crowd.settings()));
        try (CrowdCluster cluster = new CrowdCluster(home, nodes, settings)) {
            try {
                cluster.start();
                run(cluster, crowds, report);
            } catch (Exception | AssertionError failed) {
                report.accept(cluster.logs());
                throw failed;
            }
        }
    }

    private static void run(CrowdCluster cluster, Map<String, Crowd> crowds, Consumer<String> report) throws Exception {
        try (BystanderClients bystanders = new BystanderClients(cluster)) {
            for (Map.Entry<String, Crowd> crowd : crowds.entrySet()) {
                long startNanos = System.nanoTime();
                String outcome = crowd.getValue().run(cluster);
                cluster.nodes().forEach(CrowdRun::checkMonitoring);
                Duration slowest = bystanders.takeSlowest();
                report.accept(String.format(
                        Locale.ROOT,
                        "%s: %s; %d s; slowest bystander round trip %,d ms",
                        crowd.getKey(),
                        outcome,
                        secondsSince(startNanos),
                        slowest.toMillis()));
                assertThat(slowest).as("bystanders beside " + crowd.getKey()).isLessThan(ROUND_TRIP_LIMIT);
            }
            bystanders.stop();

            long startNanos = System.nanoTime();
            stop(cluster);
            long stopSeconds = secondsSince(startNanos);
            cluster.start();
            long restartSeconds = secondsSince(startNanos) - stopSeconds;
            bystanders.verify(cluster);
            for (Crowd crowd : crowds.values()) {
                crowd.verify(cluster);
            }
            cluster.nodes().forEach(CrowdRun::checkMonitoring);
            stop(cluster);
            report.accept("stopped in %s s, restarted in %s s, nothing lost".formatted(stopSeconds, restartSeconds));
        }
    }

    /** Prometheus, the supervisor and an open console do not wait for a crowd to leave. */
    private static void checkMonitoring(FatJarNode node) {
        HttpProbe http = new HttpProbe(node.http());
        for (String path : List.of("/health/live", "/metrics", "/admin/alerts")) {
            assertThat(http.get(path).status()).as(path).isEqualTo(200);
        }
    }

    private static void stop(CrowdCluster cluster) throws Exception {
        for (FatJarNode node : cluster.nodes()) {
            node.process().signal("TERM");
        }
        for (FatJarNode node : cluster.nodes()) {
            assertThat(node.process().awaitExit(STOP_LIMIT))
                    .as("exit code after SIGTERM")
                    .isZero();
            assertThat(node.process().stderr().lines().filter(line -> line.matches(".*OutOf\\w*MemoryError.*")))
                    .isEmpty();
        }
    }

    private static long secondsSince(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    }
}
