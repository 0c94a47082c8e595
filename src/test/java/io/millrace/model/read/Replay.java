package io.millrace.model.read;

import static io.millrace.model.state.Violation.require;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Brokers;
import io.millrace.model.cluster.Life;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Replays a topic of its own that is older than its retention, so that records expire in every round. The consumer starts a few
 * rounds after it got its offset, and skips to the end if that is out of range, as clients do by default.
 */
public final class Replay implements Action.Interruptible {
    private static final int RECORDS = 400;
    private static final long SPACING_MS = 100;
    private static final long RETENTION_MS = Duration.ofDays(7).toMillis();
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Override
    public void run(Life life, Random random) throws Exception {
        TopicPartition partition = new TopicPartition(life.topic() + "-replay" + life.nextNumber(), 0);
        life.createTemporary(
                new NewTopic(partition.topic(), 1, (short) life.brokers().ids().size()));
        try {
            write(life, partition);
            replay(life, partition, random.nextBoolean());
        } finally {
            life.delete(partition.topic());
        }
    }

    /** The last record does not expire. */
    private static void write(Life life, TopicPartition partition) throws Exception {
        try (KafkaProducer<String, String> producer =
                Clients.producer(life.brokers().bootstrap(), Map.of())) {
            long nowMs = System.currentTimeMillis();
            List<Future<?>> sent = new ArrayList<>();
            for (int index = 1; index <= RECORDS; index++) {
                long timestampMs = index == RECORDS ? nowMs : nowMs - RETENTION_MS + index * SPACING_MS;
                sent.add(producer.send(new ProducerRecord<>(partition.topic(), 0, timestampMs, "key", "value")));
            }
            for (Future<?> acknowledged : sent) {
                acknowledged.get();
            }
        }
    }

    private static void replay(Life life, TopicPartition partition, boolean resetsGroup) {
        String group = partition.topic() + "-group";
        long askedNanos = System.nanoTime();
        long start = life.get(
                "an offset lookup succeeds",
                () -> life.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition)
                        .get()
                        .offset());
        life.log((resetsGroup ? "reset to " : "seek to ") + start);
        if (resetsGroup) {
            life.retry(
                    "offsets are reset",
                    () -> life.admin()
                            .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(start)))
                            .all()
                            .get());
        }
        Await.passing(PAUSE);
        List<Long> offsets = new ArrayList<>();
        Map<String, Object> configs = Map.of(
                "group.id",
                group,
                "auto.offset.reset",
                "latest",
                "fetch.max.wait.ms",
                200,
                "enable.metrics.push",
                false);
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(life.brokers().bootstrap(), configs)) {
            consumer.assign(List.of(partition));
            if (!resetsGroup) {
                consumer.seek(partition, start);
            }
            life.retry("a consumer reaches the end", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                Life.expect(consumer.position(partition) >= RECORDS, consumer.position(partition));
            });
        }
        boolean isLate = System.nanoTime() - askedNanos > Brokers.READER_GRACE.toNanos();
        require(
                isLate || offsets.size() == RECORDS - start,
                "retention does not overtake a new reader",
                "got " + offsets.size() + " of the " + (RECORDS - start) + " records from offset " + start);
    }
}
