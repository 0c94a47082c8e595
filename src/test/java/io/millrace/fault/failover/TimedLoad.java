package io.millrace.fault.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A producer at a fixed rate and a consumer group, with default timeouts. A record's wait counts from when it was due, so a
 * blocked send hides nothing. Records are identified by their number.
 */
final class TimedLoad implements AutoCloseable {
    static final int RECORDS_PER_SECOND = 50;
    private static final int MAX_RECORDS = RECORDS_PER_SECOND * 1_800;

    private final long startNanos = System.nanoTime();
    private final AtomicLongArray acknowledgedMs = new AtomicLongArray(MAX_RECORDS);
    private final AtomicLongArray readMs = new AtomicLongArray(MAX_RECORDS);
    private final Map<TopicPartition, Long> lastOffsets = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final List<TopicPartition> partitions;
    private final List<Future<?>> clients;
    private volatile @Nullable Exception sendFailure;
    private volatile boolean closed;

    /** @param partitions the partitions to write to in turn */
    TimedLoad(String bootstrap, List<TopicPartition> partitions) {
        this.partitions = partitions;
        clients = List.of(threads.submit(() -> produce(bootstrap)), threads.submit(() -> consume(bootstrap)));
    }

    private void produce(String bootstrap) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new IntegerSerializer(),
                new IntegerSerializer())) {
            for (int next = 0; !closed; next++) {
                int number = next;
                TopicPartition target = partitionOf(number);
                Await.passing(Duration.ofMillis(Math.max(0, dueMs(number) - nowMs())));
                var _ = producer.send(
                        new ProducerRecord<>(target.topic(), target.partition(), null, number), (sent, failure) -> {
                            if (failure == null) {
                                lastOffsets.put(target, sent.offset());
                                acknowledgedMs.set(number, nowMs());
                            } else {
                                sendFailure = failure;
                            }
                        });
            }
        }
    }

    private void consume(String bootstrap) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", bootstrap, "group.id", "failover", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(
                    partitions.stream().map(TopicPartition::topic).distinct().toList());
            while (!closed) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> readMs.compareAndSet(record.value(), 0, nowMs()));
            }
        }
    }

    /** Returns the number of the record that is due now. */
    int position() {
        return (int) (nowMs() * RECORDS_PER_SECOND / 1_000);
    }

    long lastAcknowledgedOffset(int partition) {
        return lastOffsets.getOrDefault(new TopicPartition(FailoverCluster.TOPIC, partition), 0L);
    }

    /** Waits until every record that is due has been acknowledged and read. */
    void awaitDelivery() {
        int end = position();
        Await.until(
                "all records are acknowledged and read",
                () -> sendFailure != null
                        || IntStream.rangeClosed(0, end)
                                .allMatch(number -> acknowledgedMs.get(number) > 0 && readMs.get(number) > 0));
        assertThat(sendFailure).isNull();
    }

    /** Waits until every record that is due has been acknowledged, or has waited for longer than the limit. */
    void awaitAcknowledgments(Duration limit) {
        int end = position();
        Await.until(
                "all records are acknowledged or late",
                () -> IntStream.rangeClosed(0, end)
                        .allMatch(number ->
                                acknowledgedMs.get(number) > 0 || nowMs() - dueMs(number) > limit.toMillis()));
    }

    /** Returns the waits for an acknowledgment, on the partitions whose original leader matches. */
    LongStream produceWaitsMs(int from, int to, IntPredicate leader) {
        return IntStream.range(from, to)
                .filter(number ->
                        leader.test(FailoverCluster.leaderOf(partitionOf(number).partition())))
                .mapToLong(number -> acknowledgedMs.get(number) - dueMs(number));
    }

    LongStream consumeWaitsMs(int from, int to) {
        return IntStream.range(from, to).mapToLong(number -> readMs.get(number) - dueMs(number));
    }

    private TopicPartition partitionOf(int number) {
        return partitions.get(number % partitions.size());
    }

    private static long dueMs(int number) {
        return number * 1_000L / RECORDS_PER_SECOND;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    @Override
    public void close() {
        closed = true;
        threads.shutdown();
        assertThat(clients).allSatisfy(client -> assertThat(client).succeedsWithin(Await.PATIENCE));
    }
}
