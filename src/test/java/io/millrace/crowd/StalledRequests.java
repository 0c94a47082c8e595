package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Producers that stall in the middle of a 1 MB request, while another sends such requests. Then they send the rest. */
final class StalledRequests implements Crowd {
    private static final String TOPIC = "stalled-requests";
    private static final int OTHER_REQUESTS = 5;

    private final int producers;

    StalledRequests(int producers) {
        this.producers = producers;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        byte[] frame = CrowdSockets.produceFrame(TOPIC, 1_000_000, -1);
        byte[] head = Arrays.copyOf(frame, frame.length / 2);
        byte[] rest = Arrays.copyOfRange(frame, head.length, frame.length);
        try (CrowdSockets sockets = CrowdSockets.toLeader(cluster, TOPIC)) {
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < producers; i++) {
                clients.add(sockets.kafka(i % 2 == 1));
            }
            CrowdSockets.atOnce(producers, index -> clients.get(index).send(head));
            Await.slowlyUntil(
                    "stalled requests are spooled",
                    Await.PATIENCE,
                    () -> sockets.metric("millrace_request_spool_bytes") > 0);

            WireClient other = sockets.kafka(false);
            long slowestNanos = 0;
            for (int i = 0; i < OTHER_REQUESTS; i++) {
                long startNanos = System.nanoTime();
                LargeRequests.expectSuccess(other.send(frame));
                slowestNanos = Math.max(slowestNanos, System.nanoTime() - startNanos);
            }

            CrowdSockets.atOnce(
                    producers,
                    index -> LargeRequests.expectSuccess(clients.get(index).send(rest)));
            Await.slowlyUntil(
                    "the spool is empty", Await.PATIENCE, () -> sockets.metric("millrace_request_spool_bytes") == 0);
            return String.format(
                    Locale.ROOT,
                    "%,d stalled requests finished later; another 1 MB request took at most %,d ms",
                    producers,
                    Duration.ofNanos(slowestNanos).toMillis());
        }
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isEqualTo(producers + OTHER_REQUESTS);
    }
}
