package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Writes one batch to every partition of a topic, with one produce request for each leader. Thread-safe. */
public final class RecordWriter {
    private static final int PARTITIONS_PER_REQUEST = 200;

    private final CrowdCluster cluster;
    private final String topic;
    private volatile Map<Integer, List<Integer>> partitionsByLeader;

    RecordWriter(CrowdCluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
        this.partitionsByLeader = cluster.partitionsByLeader(topic);
    }

    /** Appends this many batches to every partition. Each batch has its own sequence numbers, so that a retry is safe. */
    public static void fill(CrowdCluster cluster, String topic, int batches, int recordsPerBatch, int recordBytes) {
        RecordWriter writer = new RecordWriter(cluster, topic);
        SimpleRecord[] records = new SimpleRecord[recordsPerBatch];
        try (CrowdClient client = new CrowdClient(cluster)) {
            long producerId = newProducerId(client, 1);
            for (int batch = 0; batch < batches; batch++) {
                Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[recordBytes]));
                writer.write(
                        client,
                        MemoryRecords.withIdempotentRecords(
                                Compression.NONE, producerId, (short) 0, batch * recordsPerBatch, records));
            }
        }
    }

    static long newProducerId(CrowdClient client, int nodeId) {
        var request = new InitProducerIdRequestData().setTransactionalId(null);
        var response = CrowdClient.retrying(
                () -> client.call(nodeId, 4, request, InitProducerIdResponseData.class),
                InitProducerIdResponseData::errorCode);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        return response.producerId();
    }

    /** Returns when every partition has acknowledged the batch with acks=all. */
    void write(CrowdClient client, MemoryRecords batch) {
        Set<Integer> acknowledged = new HashSet<>();
        int errorCode = CrowdClient.retrying(() -> attempt(client, batch, acknowledged), code -> code);
        assertThat(Errors.forCode((short) errorCode))
                .as("producing to " + topic)
                .isEqualTo(Errors.NONE);
    }

    private int attempt(CrowdClient client, MemoryRecords batch, Set<Integer> acknowledged) {
        int errorCode = 0;
        for (var leader : partitionsByLeader.entrySet()) {
            List<PartitionProduceData> pending = leader.getValue().stream()
                    .filter(index -> !acknowledged.contains(index))
                    .map(index -> new PartitionProduceData().setIndex(index).setRecords(batch))
                    .toList();
            for (int from = 0; from < pending.size(); from += PARTITIONS_PER_REQUEST) {
                var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
                request.topicData()
                        .add(new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(pending.subList(
                                        from, Math.min(pending.size(), from + PARTITIONS_PER_REQUEST))));
                var response = client.call(leader.getKey(), 9, request, ProduceResponseData.class);
                for (var result : response.responses().iterator().next().partitionResponses()) {
                    // Clients treat DUPLICATE_SEQUENCE_NUMBER as a success.
                    if (result.errorCode() == 0 || result.errorCode() == Errors.DUPLICATE_SEQUENCE_NUMBER.code()) {
                        acknowledged.add(result.index());
                    } else {
                        errorCode = result.errorCode();
                    }
                }
            }
        }
        if (errorCode != 0) {
            partitionsByLeader = cluster.partitionsByLeader(topic);
        }
        return errorCode;
    }
}
