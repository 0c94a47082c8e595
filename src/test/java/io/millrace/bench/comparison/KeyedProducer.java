package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** A Java producer with default settings and a fixed rate. Each value starts with its scheduled time. Immutable. */
record KeyedProducer(int recordsPerSecond, long distinctKeys) {
    /** Sends while {@code more} accepts the number sent so far, and returns that number once all are acknowledged. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback receives each result.
    long send(Topic topic, LongPredicate more) throws IOException {
        AtomicReference<Exception> failure = new AtomicReference<>();
        ByteBuffer value = ByteBuffer.wrap(Frames.value(Load.RECORD_BYTES));
        Map<String, Object> config = Map.of("bootstrap.servers", topic.bootstrap());
        long sent = 0;
        try (var producer = new KafkaProducer<>(config, new LongSerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(topic.name());
            for (long startNanos = System.nanoTime(); more.test(sent) && failure.get() == null; sent++) {
                long dueNanos = startNanos + sent * 1_000_000_000L / recordsPerSecond;
                Await.passing(Duration.ofNanos(dueNanos - System.nanoTime()));
                producer.send(
                        new ProducerRecord<>(
                                topic.name(),
                                sent % distinctKeys,
                                value.putLong(0, dueNanos).array()),
                        (metadata, exception) -> failure.compareAndSet(null, exception));
            }
        }
        if (failure.get() != null) {
            throw new IOException("a record was not acknowledged: " + failure.get(), failure.get());
        }
        return sent;
    }
}
