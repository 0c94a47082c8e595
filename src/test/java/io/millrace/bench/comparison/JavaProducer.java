package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Kafka's Java producer, idempotent and without keys. Immutable.
 *
 * @param intervalNanos the time between two records; 0 to send as fast as possible
 */
record JavaProducer(long intervalNanos, int lingerMs) implements Load {
    private static final int BATCH_BYTES = 64 << 10;

    static JavaProducer unthrottled() {
        return new JavaProducer(0, 5);
    }

    /** Latency counts from the time at which a record was due, so that a stall is not hidden. */
    static JavaProducer paced(int recordsPerSecond) {
        return new JavaProducer(1_000_000_000L / recordsPerSecond, 0);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The callback receives each result.
    public long run(Topic topic, Meter meter) throws IOException {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic.name(), Frames.value(RECORD_BYTES));
        AtomicReference<Exception> failure = new AtomicReference<>();
        long sent = 0;
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(topic.bootstrap(), Map.of("batch.size", BATCH_BYTES, "linger.ms", lingerMs))) {
            producer.partitionsFor(topic.name());
            meter.connected();
            for (long startNanos = System.nanoTime(); meter.isRunning() && failure.get() == null; sent++) {
                long dueNanos = intervalNanos == 0 ? System.nanoTime() : waitUntil(startNanos + sent * intervalNanos);
                producer.send(record, (metadata, exception) -> {
                    if (exception == null) {
                        meter.completed(1, dueNanos);
                    } else {
                        failure.compareAndSet(null, exception);
                    }
                });
            }
        }
        if (failure.get() != null) {
            throw new IOException("a record was not acknowledged: " + failure.get(), failure.get());
        }
        return sent;
    }

    private static long waitUntil(long dueNanos) {
        Await.passing(Duration.ofNanos(dueNanos - System.nanoTime()));
        return dueNanos;
    }
}
