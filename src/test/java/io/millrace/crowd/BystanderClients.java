package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A producer and a consumer group of an unrelated topic, which must be served while a crowd runs. The producer uses plaintext; the
 * consumer uses TLS and commits what it reads.
 */
final class BystanderClients implements AutoCloseable {
    private static final String TOPIC = "bystanders";
    private static final String GROUP = "bystanders";
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final AtomicLong slowestNanos = new AtomicLong();
    private final AtomicLong roundTrips = new AtomicLong();
    private final Future<?> loop;
    private volatile boolean stopping;

    BystanderClients(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        producer = Clients.producer(cluster.bootstrap(), Map.of("linger.ms", 0));
        Map<String, Object> configs = new HashMap<>(cluster.tlsClientConfigs());
        configs.putAll(Map.of("group.id", GROUP, "group.protocol", "consumer", "auto.offset.reset", "earliest"));
        consumer = Clients.consumer(cluster.bootstrap(), configs);
        consumer.subscribe(List.of(TOPIC));
        roundTrip();
        loop = thread.submit(this::runUntilStopped);
    }

    private long runUntilStopped() throws Exception {
        while (!stopping) {
            long startNanos = System.nanoTime();
            roundTrip();
            slowestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
            Await.passing(INTERVAL);
        }
        return roundTrips.get();
    }

    /** Produces a record, consumes it and commits its offset. */
    private void roundTrip() throws Exception {
        String value = Long.toString(roundTrips.get());
        producer.send(new ProducerRecord<>(TOPIC, value)).get();
        assertThat(ClientSession.poll(consumer, 1))
                .extracting(ConsumerRecord::value)
                .containsExactly(value);
        consumer.commitSync();
        roundTrips.incrementAndGet();
    }

    /** The longest round trip since the last call, including one that is still in progress. */
    Duration takeSlowest() throws Exception {
        long before = roundTrips.get();
        Await.until("the bystanders are served", () -> loop.isDone() || roundTrips.get() > before + 1);
        if (loop.isDone()) {
            loop.get();
        }
        return Duration.ofNanos(slowestNanos.getAndSet(0));
    }

    /** Stops the clients, and throws if one of them failed. */
    void stop() throws Exception {
        stopping = true;
        loop.get();
        close();
    }

    /** Checks the records and the committed offset. */
    void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isEqualTo(roundTrips.get());
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            assertThat(admin.listConsumerGroupOffsets(GROUP)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly(roundTrips.get());
        }
    }

    @Override
    public void close() {
        stopping = true;
        thread.shutdownNow();
        producer.close(Duration.ZERO);
        Await.until("the bystanders' thread ends", thread::isTerminated);
        consumer.close();
    }
}
