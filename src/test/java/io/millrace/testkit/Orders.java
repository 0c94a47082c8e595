package io.millrace.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Orders and payments for instances of {@link OrdersProgram}, and what has to come of them. Its three topics are there already.
 * Immutable.
 *
 * @param topics of orders, payments and results, with {@link #PARTITIONS} each
 */
public record Orders(String bootstrap, Topics topics) {
    public static final int PARTITIONS = 3;

    private static final int CUSTOMERS = 7;
    private static final int ITEMS = 5;
    private static final int EACH_PAID = 3;

    /** Long enough ago that no order comes from the future, and not so long that retention takes the first ones from the join's changelog. */
    @SuppressWarnings("TimeInStaticInitializer") // One date for all orders of a run.
    private static final long BEGIN_MS = Instant.now()
            .truncatedTo(ChronoUnit.DAYS)
            .minus(Duration.ofDays(300))
            .toEpochMilli();

    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    /** Where an application reads and writes. */
    public record Topics(String orders, String payments, String results) {}

    /** Starts an instance of the application. Its state is kept in a directory of its own. */
    public ChildProcess start(Path home, int number, String... settings) throws IOException {
        List<String> command = new ArrayList<>(ChildProcess.smallJvm(
                "-Xmx160m",
                "-cp",
                PeerClasspath.of("streams").withTestClasses(),
                OrdersProgram.class.getName(),
                bootstrap,
                "shop-" + topics.orders(),
                topics.orders(),
                topics.payments(),
                topics.results(),
                home.resolve("streams-" + number).toString()));
        command.addAll(List.of(settings));
        return ChildProcess.start("streams instance " + number, command);
    }

    private static String item(int number) {
        return "item" + number % ITEMS;
    }

    private static String customer(int number) {
        return "customer" + number % CUSTOMERS;
    }

    /** Writes the orders from one number up to another. They are a minute apart; each third of them is paid half an hour later. */
    public void fill(int from, int end) {
        try (KafkaProducer<String, String> producer = Clients.producer(bootstrap, Map.of())) {
            IntStream.range(from, end).forEach(number -> write(number, producer));
        }
    }

    /** Writes one order, and its payment if it has one. */
    public List<Future<RecordMetadata>> write(int number, KafkaProducer<String, String> producer) {
        long atMs = BEGIN_MS + number * MINUTE_MS;
        List<Future<RecordMetadata>> written = new ArrayList<>();
        written.add(producer.send(new ProducerRecord<>(topics.orders(), null, atMs, customer(number), item(number))));
        if (number % EACH_PAID == 0) {
            written.add(producer.send(new ProducerRecord<>(
                    topics.payments(), null, atMs + HOUR_MS / 2, customer(number), "payment" + number)));
        }
        return written;
    }

    /** The last word about each count, and every pair of an order and a payment, of the first so many orders. */
    public static Map<String, List<String>> expected(int count) {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, List<String>> expected = new TreeMap<>();
        for (int order = 0; order < count; order++) {
            long atMs = BEGIN_MS + order * MINUTE_MS;
            counts.merge("item:" + item(order), 1, Integer::sum);
            counts.merge("window:" + atMs / HOUR_MS * HOUR_MS + ":" + item(order), 1, Integer::sum);
            for (int paid = 0; paid < count; paid += EACH_PAID) {
                long apartMs = Math.abs(BEGIN_MS + paid * MINUTE_MS + HOUR_MS / 2 - atMs);
                if (apartMs <= HOUR_MS && customer(paid).equals(customer(order))) {
                    expected.computeIfAbsent("paid:" + customer(order), _ -> new ArrayList<>())
                            .add(item(order) + "/payment" + paid);
                }
            }
        }
        expected.values().forEach(pairs -> pairs.sort(null));
        counts.forEach((key, times) -> expected.put(key, List.of(times.toString())));
        return expected;
    }

    /** How many orders the application has counted. */
    public int counted() {
        return results().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("item:"))
                .mapToInt(entry -> Integer.parseInt(entry.getValue().get(0)))
                .sum();
    }

    /** What readers of committed records get, in the form of {@link #expected}. */
    public Map<String, List<String>> results() {
        Map<String, List<String>> results = new TreeMap<>();
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topics.results(), partition))
                .toList();
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    List<String> values = results.computeIfAbsent(record.key(), _ -> new ArrayList<>());
                    if (!record.key().startsWith("paid:")) {
                        values.clear();
                    }
                    values.add(record.value());
                }
            }
        }
        results.values().forEach(values -> values.sort(null));
        return results;
    }

    /** Names of the topics, to create them. */
    public static Stream<String> names(Topics topics) {
        return Stream.of(topics.orders(), topics.payments(), topics.results());
    }
}
