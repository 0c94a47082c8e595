package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A Java producer and a consumer group with default settings. Measures from a record's scheduled time to its delivery. Immutable. */
record DefaultClients(int recordsPerSecond) implements Load {
    private static final Duration POLL = Duration.ofMillis(100);

    @Override
    public long run(Topic topic, Meter meter) throws IOException, InterruptedException, ExecutionException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                topic.bootstrap(),
                "group.id",
                UUID.randomUUID().toString());
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic.name()));
            Await.until(
                    "the consumer has its partitions",
                    () -> consumer.poll(POLL).isEmpty()
                            && !consumer.assignment().isEmpty());
            consumer.assignment().forEach(consumer::position);
            FutureTask<Long> sent = new FutureTask<>(
                    () -> new KeyedProducer(recordsPerSecond, Long.MAX_VALUE).send(topic, count -> meter.isRunning()));
            new Thread(sent, "producer").start();
            meter.connected();
            while (!sent.isDone()) {
                consumer.poll(POLL)
                        .forEach(record -> meter.completed(
                                1, ByteBuffer.wrap(record.value()).getLong()));
            }
            return sent.get();
        }
    }
}
