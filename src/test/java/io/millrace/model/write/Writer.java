package io.millrace.model.write;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** A stock producer that adds each acknowledged record to the model. Owned by the thread of its sequence. */
final class Writer {
    /** Timestamps advance with the records instead of the clock, so that a retention time selects some of them. */
    private static final long MS_PER_RECORD = 10_000;

    private static final int TIMEOUT_MS = 300_000;

    private final long firstTimestampMs =
            System.currentTimeMillis() - Duration.ofHours(12).toMillis();
    private final Life life;
    private final boolean transactional;
    private final KafkaProducer<String, String> producer;

    Writer(Life life, Map<String, Object> overrides) {
        Map<String, Object> configs = new HashMap<>(overrides);
        configs.putAll(Map.of(
                "linger.ms",
                60_000,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS,
                "enable.metrics.push",
                false));
        this.life = life;
        this.transactional = overrides.containsKey("transactional.id");
        this.producer = Clients.producer(life.brokers().bootstrap(), configs);
        life.onEnd(() -> producer.close(Duration.ZERO));
    }

    static Writer idempotent(Life life) throws Exception {
        return life.state("idempotent", () -> new Writer(life, Map.of()));
    }

    static String repeatedKey(Random random) {
        return "k" + random.nextInt(3);
    }

    KafkaProducer<String, String> producer() {
        return producer;
    }

    /**
     * Returns a batch in which some keys are unique, and survive compaction. Transactions have more of them, because
     * compaction would hide an aborted record that a replica has mistaken for a committed one.
     */
    List<ProducerRecord<String, String>> batch(int partition, Random random) {
        return batch(partition, random, transactional ? List.of(0, 50, 100, 100) : List.of(0, 50));
    }

    List<ProducerRecord<String, String>> batch(int partition, Random random, List<Integer> uniquePercents) {
        int uniquePercent = Action.oneOf(random, uniquePercents);
        return IntStream.rangeClosed(0, random.nextInt(4))
                .mapToObj(index -> record(
                        partition,
                        random.nextInt(100) < uniquePercent ? "u" + life.nextNumber() : repeatedKey(random),
                        value(random.nextInt(120)),
                        random))
                .toList();
    }

    String value(int padding) {
        return "{\"n\":" + life.nextNumber() + "," + life.signature() + "}" + " ".repeat(padding);
    }

    /** Some timestamps are out of order. */
    ProducerRecord<String, String> record(int partition, String key, @Nullable String value, Random random) {
        return new ProducerRecord<>(
                life.topic(),
                partition,
                firstTimestampMs + (life.nextNumber() - random.nextInt(8)) * MS_PER_RECORD,
                key,
                value);
    }

    List<Message> write(List<ProducerRecord<String, String>> batch, PartitionModel.Status status) throws Exception {
        List<Long> offsets = send(batch);
        life.log(batch.get(0).partition() + "@" + offsets.get(0) + " "
                + batch.stream().map(ProducerRecord::key).distinct().toList());
        return IntStream.range(0, batch.size())
                .mapToObj(index -> addToModel(batch.get(index), offsets.get(index), status))
                .toList();
    }

    List<Long> send(List<ProducerRecord<String, String>> batch) throws Exception {
        List<Future<RecordMetadata>> sent = batch.stream().map(producer::send).toList();
        producer.flush();
        List<Long> offsets = new ArrayList<>();
        for (Future<RecordMetadata> result : sent) {
            offsets.add(result.get().offset());
        }
        return offsets;
    }

    Message addToModel(ProducerRecord<String, String> record, long offset, PartitionModel.Status status) {
        Message message = new Message(record.partition(), offset, record.key(), record.value());
        life.model().partition(record.partition()).append(message, record.timestamp(), status);
        return message;
    }
}
