package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Lagging consumers that fetch all partitions of a topic and do not read the response. Then a sample reads it, intact. */
final class SlowConsumers implements Crowd {
    private static final int VERSION = 12;
    private static final int SAMPLE = 10;
    private static final int RECORD_BYTES = 10_000;

    private final int consumers;
    private final boolean encrypted;
    private final int partitions;
    private final int recordsPerPartition;
    private final String topic;

    SlowConsumers(int consumers, boolean encrypted, int partitions, int partitionBytes) {
        this.consumers = consumers;
        this.encrypted = encrypted;
        this.partitions = partitions;
        this.recordsPerPartition = partitionBytes / RECORD_BYTES;
        this.topic = "slow-consumers-" + partitions + (encrypted ? "-tls" : "");
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(topic, partitions, Map.of());
        RecordWriter.fill(cluster, topic, recordsPerPartition, 1, RECORD_BYTES);
        try (CrowdSockets sockets = CrowdSockets.toLeader(cluster, topic)) {
            var request = fetch(topic, cluster.partitionsByLeader(topic).getOrDefault(sockets.nodeId(), List.of()));
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < consumers; i++) {
                clients.add(sockets.kafka(encrypted).send(ApiKeys.FETCH, VERSION, i, request));
            }
            long heldBytes = sockets.metric("millrace_response_bytes");

            for (int i = consumers - 1; i >= 0; i -= consumers / SAMPLE) {
                expectRecords(clients.get(i));
            }
            return String.format(
                    Locale.ROOT,
                    "%,d consumers did not read their fetch of %,d bytes; their responses held %,d bytes",
                    consumers,
                    (long) partitions * recordsPerPartition * RECORD_BYTES,
                    heldBytes);
        }
    }

    static FetchRequestData fetch(String topic, List<Integer> partitions) {
        List<FetchPartition> wanted = partitions.stream()
                .map(index -> new FetchPartition().setPartition(index).setPartitionMaxBytes(1 << 20))
                .toList();
        return new FetchRequestData()
                .setMaxBytes(50 << 20)
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(wanted)));
    }

    private static void expectRecords(WireClient client) {
        var response =
                (FetchResponseData) client.receive(ApiKeys.FETCH, VERSION).body();
        int batches = 0;
        for (var partition : response.responses().get(0).partitions()) {
            assertThat(partition.errorCode()).isZero();
            for (RecordBatch batch : ((MemoryRecords) partition.records()).batches()) {
                batch.ensureValid();
                batches++;
            }
        }
        assertThat(batches).isPositive();
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(topic)).isEqualTo((long) partitions * recordsPerPartition);
    }
}
