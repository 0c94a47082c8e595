package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Idempotent producers that each write one record to every partition and exit. Their retries must not be appended again. */
final class ShortLivedProducers implements Crowd {
    private static final String TOPIC = "producers";
    private static final int PARTITIONS = 200;
    private static final int RETRYING_PRODUCERS = 100;

    private final int producers;
    private final Map<Integer, MemoryRecords> batches = new ConcurrentHashMap<>();

    ShortLivedProducers(int producers) {
        this.producers = producers;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        RecordWriter writer = new RecordWriter(cluster, TOPIC);
        CrowdClient.forEach(cluster, producers, (client, index) -> {
            long producerId = RecordWriter.newProducerId(client, index % cluster.size() + 1);
            SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[10]);
            MemoryRecords batch =
                    MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0, record);
            batches.put(index, batch);
            writer.write(client, batch);
        });
        verify(cluster);
        return String.format(
                Locale.ROOT,
                "%,d producer entries accepted, retries of the oldest not duplicated",
                (long) producers * PARTITIONS);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        RecordWriter writer = new RecordWriter(cluster, TOPIC);
        CrowdClient.forEach(
                cluster,
                RETRYING_PRODUCERS,
                (client, index) -> writer.write(
                        client, Objects.requireNonNull(batches.get(index * (producers / RETRYING_PRODUCERS)))));
        assertThat(cluster.recordCount(TOPIC)).isEqualTo((long) producers * PARTITIONS);
    }
}
