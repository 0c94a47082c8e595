package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdCluster;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/** One transaction with a batch for each of its many records, which must not be scheduled before it commits. */
final class OpenTransactionCrowd implements Crowd {
    private static final Duration LOAD_PATIENCE = Duration.ofMinutes(10);
    private static final String TOPIC = "outbox-later";

    /** A request holds one batch per partition. */
    private static final int PARTITIONS = 50;

    private final int batches;
    private final Crowd neighbor = new PendingRecordsCrowd("beside-transaction", 1, false, 200);

    OpenTransactionCrowd(int batches) {
        this.batches = batches;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic("outbox", 1, Map.of());
        cluster.createTopic(TOPIC, PARTITIONS, Map.of("schedule.target", "outbox"));
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        Map<String, Object> configs = Map.of(
                "transactional.id",
                "outbox",
                "transaction.timeout.ms",
                900_000,
                "batch.size",
                0,
                "buffer.memory",
                1 << 20);
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), configs)) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int index = 0; index < batches; index++) {
                // A batch is allocated for its first record, and a second of this size does not fit.
                var _ = producer.send(
                        Delivered.recordIn(TOPIC, index % PARTITIONS, "v".repeat(30), "deliver-after=1d"));
            }
            producer.flush();
            String beside = neighbor.run(cluster);
            Delivered.awaitPending(http, TOPIC, 0, Await.PATIENCE);
            long startNanos = System.nanoTime();
            producer.commitTransaction();
            Delivered.awaitPending(http, TOPIC, batches, LOAD_PATIENCE);
            return String.format(
                    Locale.ROOT,
                    "%,d batches scheduled %,d ms after their commit; %s",
                    batches,
                    Duration.ofNanos(System.nanoTime() - startNanos).toMillis(),
                    beside);
        }
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        Delivered.awaitPending(new HttpProbe(cluster.node(1).http()), TOPIC, batches, LOAD_PATIENCE);
        assertThat(Delivered.readAll(cluster.bootstrap(), "outbox")).isEmpty();
        neighbor.verify(cluster);
    }
}
