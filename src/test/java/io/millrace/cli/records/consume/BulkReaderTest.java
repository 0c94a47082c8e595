package io.millrace.cli.records.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.client.ReadPlan;
import io.millrace.cli.client.StartPosition;
import io.millrace.cli.records.ConsumedRecord;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the bulk reader with Kafka's consumer. */
class BulkReaderTest {
    private static @Nullable HttpNode started;

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        started = HttpNode.start(dir);
    }

    @AfterAll
    static void stop() {
        Objects.requireNonNull(started).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lz4"})
    void readsWhatAConsumerOfCommittedRecordsReads(String compression) throws Exception {
        List<TopicPartition> partitions = createTopic(compression, 4);
        Random random = new Random(1);
        int committed = 0;
        try (var producer = producer(Map.of("transactional.id", compression, "compression.type", compression))) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 12; transaction++) {
                producer.beginTransaction();
                for (int count = 0; count < 100; count++) {
                    send(producer, partitions.get(random.nextInt(3)), random, 20_000);
                }
                producer.flush();
                if (transaction % 4 < 2) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed += 100;
                }
            }
        }
        int total = committed;
        Await.until("the last markers are written", () -> consumeAll(partitions).size() == total);

        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            ReadPlan plan = assign(consumer, partitions);

            assertThat(readInBulk(consumer, plan)).containsExactlyInAnyOrderElementsOf(consumeAll(partitions));
            assertThat(plan.isDone(consumer)).isTrue();
        }
    }

    @Test
    void leavesAPartitionWithAnErrorToTheConsumer() throws Exception {
        List<TopicPartition> partitions = createTopic("trimmed", 2);
        try (var producer = producer(Map.of())) {
            partitions.forEach(partition -> send(producer, partition, new Random(1), 10));
        }
        try (BoundedConsumer consumer = new BoundedConsumer(settings());
                Admin admin = Admin.create(settings())) {
            ReadPlan plan = assign(consumer, partitions);
            admin.deleteRecords(Map.of(partitions.get(0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();

            assertThat(readInBulk(consumer, plan)).singleElement().asString().startsWith("1:0 ");
            assertThatThrownBy(() -> drain(consumer, plan)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    void stopsWithinAResponseWhenTheSinkIsFull() throws Exception {
        List<TopicPartition> partitions = createTopic("limited", 2);
        try (var producer = producer(Map.of())) {
            IntStream.range(0, 10).forEach(count -> send(producer, partitions.get(count % 2), new Random(count), 10));
        }
        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            ReadPlan plan = assign(consumer, partitions);
            List<String> records = new ArrayList<>();
            reader(consumer, plan).read(() -> true, record -> records.add(describe(record)) && records.size() < 3);
            assertThat(records).hasSize(3);
            records.addAll(drain(consumer, plan));

            assertThat(records).containsExactlyInAnyOrderElementsOf(consumeAll(partitions));
        }
    }

    @ParameterizedTest
    @CsvSource({"none, 1000", "lz4, 1000", "none, 70", "lz4, 70"})
    void filteringAheadLosesNoMatchWhereverTheSinkStops(String compression, int limit) throws Exception {
        List<TopicPartition> partitions = createTopic("filtered-" + compression + limit, 2);
        try (var producer = producer(Map.of("compression.type", compression, "batch.size", 200_000))) {
            IntStream.range(0, 1_000)
                    .forEach(count -> send(producer, partitions.get(count % 2), new Random(count), 30_000));
        }
        Predicate<String> matches = Pattern.compile("^\\d:\\d*[05] ").asPredicate();
        AtomicInteger filteredAhead = new AtomicInteger();
        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            ReadPlan plan = assign(consumer, partitions);
            List<String> records = new ArrayList<>();
            Predicate<ConsumedRecord> rejects =
                    record -> filteredAhead.incrementAndGet() > 0 && record.offset() % 5 != 0;
            reader(consumer, plan, Optional.of(rejects)).read(() -> true, record -> {
                Await.until("the next response is being filtered", () -> filteredAhead.get() > 50);
                if (record.offset() % 5 == 0) {
                    records.add(describe(record));
                }
                return records.size() < limit;
            });
            drain(consumer, plan).stream().filter(matches).forEach(records::add);

            assertThat(records)
                    .hasSize(200)
                    .containsExactlyInAnyOrderElementsOf(
                            consumeAll(partitions).stream().filter(matches).toList());
        }
    }

    @Test
    void keepsAMegabyteOfAResponseWhileFilteringAheadHoweverManyPartitionsItHas() throws Exception {
        List<TopicPartition> partitions = createTopic("wide", 40);
        try (var producer = producer(Map.of())) {
            for (int count = 0; count < 800; count++) {
                var _ = producer.send(new ProducerRecord<>("wide", count % 40, null, new byte[10_000]));
            }
        }
        AtomicInteger kept = new AtomicInteger();
        CompletableFuture<Thread> filtering = new CompletableFuture<>();
        Predicate<ConsumedRecord> rejectsNone = record -> {
            filtering.complete(Thread.currentThread());
            return kept.incrementAndGet() < 0;
        };
        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            reader(consumer, assign(consumer, partitions), Optional.of(rejectsNone))
                    .read(() -> true, record -> {
                        Await.until(
                                "the filter has stopped",
                                () -> kept.get() >= 100 && filtering.join().getState() == Thread.State.WAITING);
                        return false;
                    });
        }

        assertThat(kept.get()).isBetween(100, 105);
    }

    @ParameterizedTest
    @CsvSource({"isolation.level, read_uncommitted", "client.rack, a", "interceptor.classes, com.example.Decryptor"})
    void leavesSettingsThatItWouldIgnoreToTheConsumer(String key, String value) {
        Map<String, Object> settings = new HashMap<>(settings());
        assertThat(BulkReader.supports(settings)).isTrue();

        settings.put(key, value);

        assertThat(BulkReader.supports(settings)).isFalse();
    }

    @Test
    void stopsAtABatchThatIsLargerThanItsBuffer() throws Exception {
        List<TopicPartition> partitions = createTopic("huge", 1);
        try (Admin admin = Admin.create(settings())) {
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "huge");
            var limit = new AlterConfigOp(new ConfigEntry("max.message.bytes", "8000000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(topic, List.of(limit))).all().get();
        }
        try (var producer = producer(Map.of("max.request.size", 8_000_000))) {
            for (int size : List.of(10, 5_000_000, 10)) {
                producer.send(new ProducerRecord<>("huge", new byte[size])).get();
            }
        }
        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            ReadPlan plan = assign(consumer, partitions);

            List<String> records = readInBulk(consumer, plan);
            assertThat(records).hasSize(1);
            records.addAll(drain(consumer, plan));

            assertThat(records).hasSize(3).isEqualTo(consumeAll(partitions));
        }
    }

    private static List<TopicPartition> createTopic(String name, int partitions) {
        Objects.requireNonNull(started).http().createTopic(name, partitions);
        return IntStream.range(0, partitions)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
    }

    private static Map<String, Object> settings() {
        return Map.of(
                "bootstrap.servers",
                Objects.requireNonNull(started).bootstrap(),
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                10,
                "auto.offset.reset",
                "none");
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(settings());
        settings.putAll(more);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The tests count the records.
    private static void send(
            KafkaProducer<byte[], byte[]> producer, TopicPartition partition, Random random, int maxBytes) {
        producer.send(new ProducerRecord<>(
                partition.topic(),
                partition.partition(),
                bytes(random, 3),
                bytes(random, maxBytes),
                random.nextBoolean() ? List.of() : List.of(new RecordHeader("\u00e9", bytes(random, 3)))));
    }

    private static byte @Nullable [] bytes(Random random, int maxBytes) {
        if (random.nextInt(5) == 0) {
            return null;
        }
        byte[] bytes = new byte[random.nextInt(maxBytes)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static ReadPlan assign(BoundedConsumer consumer, List<TopicPartition> partitions) {
        consumer.assign(partitions);
        ReadPlan plan = ReadPlan.resolve(consumer, partitions, new StartPosition.Beginning());
        plan.starts().forEach(consumer::seek);
        return plan;
    }

    private static List<String> readInBulk(BoundedConsumer consumer, ReadPlan plan)
            throws IOException, InterruptedException {
        List<String> records = new ArrayList<>();
        reader(consumer, plan).read(() -> true, record -> records.add(describe(record)));
        return records;
    }

    private static BulkReader reader(BoundedConsumer consumer, ReadPlan plan) {
        return reader(consumer, plan, Optional.empty());
    }

    private static BulkReader reader(
            BoundedConsumer consumer, ReadPlan plan, Optional<Predicate<ConsumedRecord>> rejects) {
        String topic = plan.starts().keySet().iterator().next().topic();
        try (Admin admin = Admin.create(settings())) {
            var described = admin.describeTopics(List.of(topic)).allTopicNames();
            Uuid id = Objects.requireNonNull(described
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .get(topic))
                    .topicId();
            return new BulkReader(settings(), consumer, plan, Map.of(topic, id), rejects);
        }
    }

    private static List<String> consumeAll(List<TopicPartition> partitions) {
        try (BoundedConsumer consumer = new BoundedConsumer(settings())) {
            return drain(consumer, assign(consumer, partitions));
        }
    }

    private static List<String> drain(BoundedConsumer consumer, ReadPlan plan) {
        List<String> records = new ArrayList<>();
        while (!plan.isDone(consumer)) {
            RecordPolls.poll(consumer).forEach(record -> records.add(describe(record)));
        }
        return records;
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        return record.partition() + ":" + record.offset() + " " + record.timestampType() + " " + record.timestamp()
                + " " + Arrays.toString(record.key()) + " " + Arrays.hashCode(record.value()) + " " + record.headers();
    }
}
