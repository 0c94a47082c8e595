package io.millrace.fault.failover;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Consumers that start during a fault, in turn at an acknowledged offset and at the end of a partition. Each bootstraps from
 * the broker that led its partition before the fault, which may not know that it was replaced.
 */
final class LateConsumers {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int WRITE_TIMEOUT_MS = 1_000;

    /** More than an old leader appends without an acknowledgment, so that the offset is beyond its log. */
    private static final int RECORDS_PER_WRITE = 100;

    /** A consumer that has no position by then gives up, which moves it nowhere. */
    private static final Duration LIFETIME = Duration.ofSeconds(3);

    private LateConsumers() {}

    /**
     * Where one consumer began.
     *
     * @param position empty if it gave up
     */
    record Start(int partition, long acknowledged, boolean atEnd, OptionalLong position) {
        boolean movedWrongly() {
            return position.stream().anyMatch(offset -> atEnd ? offset <= acknowledged : offset != acknowledged);
        }

        @Override
        public String toString() {
            return "a consumer of partition %s that started %s offset %s, which was acknowledged, moved to offset %s"
                    .formatted(partition, atEnd ? "at the end, after" : "at", acknowledged, position.orElse(-1));
        }
    }

    /** Starts consumers for that long. The result is complete once {@code then} has run and all have ended. */
    static List<Start> during(Duration time, FailoverCluster cluster, TimedLoad load, FailoverRun.Step then)
            throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Start>> consumers = new ArrayList<>();
            for (long endNanos = System.nanoTime() + time.toNanos(); System.nanoTime() - endNanos < 0; ) {
                int partition = consumers.size() % 3;
                boolean atEnd = consumers.size() % 2 == 0;
                consumers.add(threads.submit(() -> start(cluster, load, partition, atEnd)));
                Await.passing(INTERVAL);
            }
            then.run();
            return results(consumers);
        } finally {
            threads.shutdown();
        }
    }

    private static List<Start> results(List<Future<Start>> consumers) throws InterruptedException, ExecutionException {
        List<Start> starts = new ArrayList<>();
        for (Future<Start> consumer : consumers) {
            starts.add(consumer.get());
        }
        return starts;
    }

    private static Start start(FailoverCluster cluster, TimedLoad load, int partition, boolean atEnd)
            throws InterruptedException {
        String leader =
                cluster.brokers.node(FailoverCluster.leaderOf(partition)).bootstrap();
        String other =
                cluster.brokers.node(FailoverCluster.leaderOf(partition + 1)).bootstrap();
        long acknowledged = Math.max(write(other, partition), load.lastAcknowledgedOffset(partition));
        return new Start(partition, acknowledged, atEnd, position(leader, partition, acknowledged, atEnd));
    }

    /** Returns the last offset of a few new records, or -1. The load's own producer may still be waiting for the old leader. */
    private static long write(String broker, int partition) throws InterruptedException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                broker,
                "enable.idempotence",
                false,
                "enable.metrics.push",
                false,
                "max.block.ms",
                WRITE_TIMEOUT_MS,
                "request.timeout.ms",
                WRITE_TIMEOUT_MS,
                "delivery.timeout.ms",
                WRITE_TIMEOUT_MS + 100);
        Producer<Integer, Integer> producer =
                new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer());
        try {
            var record = new ProducerRecord<Integer, Integer>(FailoverCluster.TOPIC, partition, null, 0);
            Future<RecordMetadata> last = producer.send(record);
            for (int sent = 1; sent < RECORDS_PER_WRITE && !last.isDone(); sent++) {
                last = producer.send(record);
            }
            return Await.completed(last) instanceof RecordMetadata written ? written.offset() : -1;
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static OptionalLong position(String broker, int index, long offset, boolean atEnd) {
        TopicPartition partition = new TopicPartition(FailoverCluster.TOPIC, index);
        Map<String, Object> config =
                Map.of("bootstrap.servers", broker, "auto.offset.reset", "earliest", "enable.metrics.push", false);
        Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try {
            consumer.assign(List.of(partition));
            if (atEnd) {
                consumer.seekToEnd(List.of(partition));
                return OptionalLong.of(consumer.position(partition, LIFETIME));
            }
            consumer.seek(partition, offset);
            return consumer.poll(LIFETIME).records(partition).stream()
                    .mapToLong(record -> record.offset())
                    .findFirst();
        } catch (TimeoutException gaveUp) {
            return OptionalLong.empty();
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
