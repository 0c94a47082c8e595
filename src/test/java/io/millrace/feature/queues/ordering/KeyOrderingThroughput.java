package io.millrace.feature.queues.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Compares a key-ordered share group with a consumer group on one partition. Arguments: directory, records, keys. */
public final class KeyOrderingThroughput {
    private static final String NAME = "jobs";
    private static final int WORKERS = 64;
    private static final Duration WORK = Duration.ofMillis(10);
    private static final int CONSUMER_GROUP_RECORDS = 500;
    private static final int REQUIRED_FACTOR = 20;

    private KeyOrderingThroughput() {}

    public static void main(String[] arguments) throws Exception {
        int records = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 200_000;
        int keys = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 10_000;
        try (FatJarNode broker = new FatJarNode(Path.of(arguments[0]), Map.of())) {
            broker.start();
            new HttpProbe(broker.http()).createTopic(NAME, 1);
            KeySequences sequences = new KeySequences(NAME, keys);
            double shareRate = shareGroupRate(broker.bootstrap(), sequences, records);
            double consumerRate = consumerGroupRate(broker.bootstrap(), Math.min(records, CONSUMER_GROUP_RECORDS));
            System.out.printf(
                    Locale.ROOT,
                    "%,d records with %,d keys: none out of order, %,d redelivered%n",
                    records,
                    keys,
                    sequences.redeliveries());
            System.out.printf(Locale.ROOT, "Consumer group: %,.0f records/s%n", consumerRate);
            System.out.printf(
                    Locale.ROOT,
                    "Share group of %d workers: %,.0f records/s (%.1f times)%n",
                    WORKERS,
                    shareRate,
                    shareRate / consumerRate);
            assertThat(shareRate / consumerRate).isGreaterThanOrEqualTo(REQUIRED_FACTOR);
        }
    }

    /** Measures from the first produce request until the last acknowledgement is persisted. */
    private static double shareGroupRate(String bootstrap, KeySequences sequences, int records) throws Exception {
        OrderedWorkers.configure(bootstrap, NAME, Map.of());
        try (var producer = Clients.producer(bootstrap, Map.of("compression.type", "lz4"));
                OrderedWorkers workers = new OrderedWorkers(bootstrap, NAME, WORKERS, record -> {
                    Await.passing(WORK);
                    sequences.receive(record);
                    return AcknowledgeType.ACCEPT;
                })) {
            workers.awaitAssignments();
            long startNanos = System.nanoTime();
            sequences.produce(producer, records);
            workers.awaitCompletion(sequences);
            return records * 1e9 / (System.nanoTime() - startNanos);
        }
    }

    /** Measures from the first record. The group has one member, because further members would get no partition. */
    private static double consumerGroupRate(String bootstrap, int records) {
        try (var consumer = Clients.consumer(
                bootstrap,
                Map.of("group.id", "consumers", "auto.offset.reset", "earliest", "enable.auto.commit", true))) {
            consumer.subscribe(List.of(NAME));
            long startNanos = 0;
            int processed = 0;
            while (processed < records) {
                int polled = Await.until(
                        "records arrive",
                        Await.PATIENCE,
                        () -> consumer.poll(Duration.ofSeconds(1)).count(),
                        count -> count > 0);
                startNanos = processed == 0 ? System.nanoTime() : startNanos;
                IntStream.range(0, polled).forEach(record -> Await.passing(WORK));
                processed += polled;
            }
            return processed * 1e9 / (System.nanoTime() - startNanos);
        }
    }
}
