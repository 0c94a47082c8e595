package io.millrace.feature.backup;

import io.millrace.model.state.Message;
import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A client that works in steps, and retries through kills of the broker, so that the result of each step is known. A step writes a record
 * to each topic in turn, and then commits the offset after the first for its group, with or without a transaction.
 */
final class Workload implements AutoCloseable {
    /** Nothing is removed from the first topic. */
    static final List<String> TOPICS = List.of("events", "compacted", "expiring");

    static final int PARTITIONS = 2;

    /** The model expects small batches. */
    private static final int VALUE_BYTES = 100;

    private static final int KEYS = 10;
    private static final int MAX_STEPS_PER_RUN = 60;

    /** @param records one for each of the {@link #TOPICS} */
    record Step(List<Message> records, boolean committed) {}

    private final String name;
    private final boolean transactional;
    private final Random random;
    private final KafkaProducer<String, String> producer;
    private final Admin admin;
    private final List<Step> steps = new CopyOnWriteArrayList<>();
    private FutureTask<Boolean> running = new FutureTask<>(() -> true);
    private volatile boolean stopping;

    Workload(Connection connection, String name, boolean transactional, long seed) {
        this.name = name;
        this.transactional = transactional;
        this.random = new Random(seed);
        this.admin = connection.admin();
        this.producer = connection.producer(
                transactional
                        ? Map.of(
                                "linger.ms",
                                0,
                                "max.block.ms",
                                300_000,
                                "transactional.id",
                                name,
                                "transaction.timeout.ms",
                                600_000)
                        : Map.of("linger.ms", 0));
        if (transactional) {
            producer.initTransactions();
        }
    }

    /** Returns the ID of its group and of its transactions. */
    String name() {
        return name;
    }

    boolean isTransactional() {
        return transactional;
    }

    List<Step> steps() {
        return steps;
    }

    void start() {
        stopping = false;
        running = new FutureTask<>(() -> {
            for (int count = 0; count < MAX_STEPS_PER_RUN && !stopping; count++) {
                steps.add(step());
            }
            return true;
        });
        new Thread(running, name).start();
    }

    void awaitSteps(int count) {
        int wanted = steps.size() + count;
        Await.until(name + " has done " + wanted + " steps", () -> steps.size() >= wanted || running.isDone());
    }

    void stop() throws ExecutionException, InterruptedException {
        stopping = true;
        running.get();
    }

    @SuppressWarnings("removal") // The group has no members.
    private Step step() throws ExecutionException, InterruptedException {
        if (transactional) {
            producer.beginTransaction();
        }
        String value = (name + " " + steps.size() + " ".repeat(VALUE_BYTES)).substring(0, VALUE_BYTES);
        List<Message> records = new ArrayList<>();
        for (String topic : TOPICS) {
            String key = "key-" + random.nextInt(KEYS);
            RecordMetadata sent = producer.send(new ProducerRecord<>(topic, random.nextInt(PARTITIONS), key, value))
                    .get();
            records.add(new Message(sent.partition(), sent.offset(), key, value));
        }
        Message first = records.get(0);
        var offsets =
                Map.of(new TopicPartition(TOPICS.get(0), first.partition()), new OffsetAndMetadata(first.offset() + 1));
        if (!transactional) {
            admin.alterConsumerGroupOffsets(name, offsets).all().get();
            return new Step(records, true);
        }
        producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(name));
        boolean commit = random.nextInt(4) > 0;
        if (commit) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
        return new Step(records, commit);
    }

    @Override
    public void close() {
        stopping = true;
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
