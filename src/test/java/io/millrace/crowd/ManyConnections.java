package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Connections that each open a fetch session and stay, until the broker rejects one. */
final class ManyConnections implements Crowd {
    private static final String TOPIC = "many-connections";
    private static final int PARTITIONS = 200;

    private final int offered;
    private final int required;

    ManyConnections(int offered, int required) {
        this.offered = offered;
        this.required = required;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        List<Integer> partitions = IntStream.range(0, PARTITIONS).boxed().toList();
        byte[] fetch = WireClient.frame(
                ApiKeys.FETCH, 12, 1, SlowConsumers.fetch(TOPIC, partitions).setSessionEpoch(0));
        int accepted = 0;
        int sessions = 0;
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            try {
                for (; accepted < offered; accepted++) {
                    var response = (FetchResponseData) sockets.kafka(false)
                            .send(fetch)
                            .receive(ApiKeys.FETCH, 12)
                            .body();
                    assertThat(response.responses().get(0).partitions()).hasSize(PARTITIONS);
                    sessions += response.sessionId() == 0 ? 0 : 1;
                }
            } catch (IOException | UncheckedIOException closed) {
                assertThat(sockets.metric("millrace_connections_rejected_total"))
                        .as(closed.toString())
                        .isPositive();
                Await.until(
                        "the log names the limit",
                        () -> cluster.node(1)
                                .process()
                                .stderr()
                                .lines()
                                .anyMatch(line ->
                                        line.contains("heap.connections.max.bytes") || line.contains("ulimit -n")));
            }
        }
        assertThat(accepted).isGreaterThanOrEqualTo(required);
        return String.format(
                Locale.ROOT, "%,d of %,d connections accepted, %,d with a fetch session", accepted, offered, sessions);
    }

    @Override
    public void verify(CrowdCluster cluster) {
        assertThat(cluster.describe(TOPIC).partitions()).hasSize(PARTITIONS);
    }
}
