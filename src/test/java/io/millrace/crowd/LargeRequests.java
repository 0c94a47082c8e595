package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Producers that each send one large request at the same moment. Half use TLS. Some use acks=0 and close right after sending.
 * Nobody retries, so every request must be throttled and none dropped.
 */
final class LargeRequests implements Crowd {
    private final int producers;
    private final int recordBytes;
    private final String topic;

    LargeRequests(int producers, int recordBytes) {
        this.producers = producers;
        this.recordBytes = recordBytes;
        this.topic = "large-requests-" + recordBytes;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(topic, 1, Map.of("max.message.bytes", Integer.toString(recordBytes + 1_000)));
        byte[] acknowledged = CrowdSockets.produceFrame(topic, recordBytes, -1);
        byte[] unacknowledged = CrowdSockets.produceFrame(topic, recordBytes, 0);
        try (CrowdSockets sockets = CrowdSockets.toLeader(cluster, topic)) {
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < producers; i++) {
                clients.add(sockets.kafka(i % 2 == 1));
            }
            CrowdSockets.atOnce(producers, index -> {
                WireClient client = clients.get(index);
                if (index % 4 == 0) {
                    client.send(unacknowledged).close();
                } else if (index % 4
                        == 1) { // A TLS client that closes with unread session tickets resets the connection.
                    client.send(unacknowledged);
                } else {
                    expectSuccess(client.send(acknowledged));
                }
            });
            Await.slowlyUntil(
                    "the records sent with acks=0 are stored",
                    Await.PATIENCE,
                    () -> cluster.recordCount(topic) == producers);
        }
        return String.format(Locale.ROOT, "%,d requests of %,d bytes at once, all stored", producers, recordBytes);
    }

    static void expectSuccess(WireClient client) {
        var response = (ProduceResponseData)
                client.receive(ApiKeys.PRODUCE, CrowdSockets.PRODUCE_VERSION).body();
        var partition =
                response.responses().iterator().next().partitionResponses().get(0);
        assertThat(Errors.forCode(partition.errorCode()))
                .as(partition.errorMessage())
                .isEqualTo(Errors.NONE);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(topic)).isEqualTo(producers);
    }
}
