package io.millrace.feature.testing;

import io.millrace.Millrace;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Compares resets with fresh brokers. {@code scripts/testing-benchmark} runs this source file against the jars. */
public final class ResetTimes {
    private static final int TOPICS = 10;
    private static final int WARM_UP_BROKERS = 2;

    private ResetTimes() {}

    public static void main(String[] arguments) throws Exception {
        int tests = Integer.parseInt(arguments[0]);
        // These write the CDS archive, so that fresh brokers start as fast as they can.
        for (int run = 0; run < WARM_UP_BROKERS; run++) {
            testOnFreshBroker();
        }

        long[] resetNanos = new long[tests];
        long startNanos = System.nanoTime();
        try (Millrace broker = Millrace.start()) {
            for (int run = 0; run < tests; run++) {
                test(broker);
                long beforeNanos = System.nanoTime();
                broker.reset();
                resetNanos[run] = System.nanoTime() - beforeNanos;
            }
        }
        System.out.printf(
                Locale.ROOT, "%d tests with a reset each: %.1f s%n", tests, (System.nanoTime() - startNanos) / 1e9);
        Arrays.sort(resetNanos);
        System.out.printf(
                Locale.ROOT,
                "Reset of %d topics and a group: median %.0f ms, slowest %.0f ms%n",
                TOPICS,
                resetNanos[tests / 2] / 1e6,
                resetNanos[tests - 1] / 1e6);

        startNanos = System.nanoTime();
        for (int run = 0; run < tests; run++) {
            testOnFreshBroker();
        }
        System.out.printf(
                Locale.ROOT,
                "%d tests with a fresh broker each: %.1f s%n",
                tests,
                (System.nanoTime() - startNanos) / 1e9);
    }

    private static void testOnFreshBroker() throws Exception {
        try (Millrace broker = Millrace.start()) {
            test(broker);
        }
    }

    /** Creates the topics, writes a record to each, and reads one of them in a group. */
    private static void test(Millrace broker) throws Exception {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "retry.backoff.ms",
                10,
                "group.id",
                "readers",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            for (int topic = 0; topic < TOPICS; topic++) {
                broker.createTopic("topic-" + topic);
                producer.send(new ProducerRecord<>("topic-" + topic, "value")).get();
            }
            consumer.subscribe(List.of("topic-0"));
            int count = consumer.poll(Duration.ofMinutes(1)).count();
            if (count != 1) {
                throw new AssertionError("Expected one record, but received " + count);
            }
        }
    }
}
