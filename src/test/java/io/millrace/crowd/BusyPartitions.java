package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Many partitions that are all written and read. Each batch is large enough to get an index entry. */
final class BusyPartitions implements Crowd {
    private static final String TOPIC = "busy";
    private static final int RECORD_BYTES = 4_200;

    private final int partitions;
    private final int batches;

    BusyPartitions(int partitions, int batches) {
        this.partitions = partitions;
        this.batches = batches;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, partitions, Map.of());
        RecordWriter.fill(cluster, TOPIC, batches, 1, RECORD_BYTES);
        verify(cluster);
        return String.format(Locale.ROOT, "%,d partitions written and read", partitions);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        long expected = (long) partitions * batches;
        assertThat(cluster.recordCount(TOPIC)).isEqualTo(expected);
        try (var consumer = Clients.bytesConsumer(cluster.bootstrap(), Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(index -> new TopicPartition(TOPIC, index))
                    .toList());
            long read = 0;
            while (read < expected) {
                int count = consumer.poll(Await.PATIENCE).count();
                assertThat(count).as("records after the first %,d", read).isPositive();
                read += count;
            }
            assertThat(read).isEqualTo(expected);
        }
    }
}
