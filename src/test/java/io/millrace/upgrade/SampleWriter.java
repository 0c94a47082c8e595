package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.StoreServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * Writes the input of {@link SampleDataIT}. Run it on the test class path with {@code -Dmillrace.it.jar=JAR}, the jar of the version to record, and
 * the arguments {@code src/test/resources/upgrade/COMMIT[-KIND].zip KIND}. An archive that is checked in is never written again. The kinds are:
 *
 * <ul>
 *   <li>{@code killed}: a standalone broker after a crash
 *   <li>{@code bucket}: the same, with tiered storage and a mirror link
 *   <li>{@code backup}: the backup directory of a standalone broker
 *   <li>{@code cluster}: three brokers after a crash
 *   <li>{@code cluster-backup}: the backup directory of three brokers, with two older states
 * </ul>
 */
public final class SampleWriter {
    private final ClientSession session;
    private final HttpProbe http;
    private final KafkaProducer<String, String> producer;

    SampleWriter(FatJarNode node, ClientSession session) {
        this.session = session;
        this.http = HttpProbe.unvalidated(node.http());
        this.producer = session.producer(Map.of());
    }

    public static void main(String[] arguments) throws Exception {
        Sample sample = new Sample(Files.createTempDirectory("sample"));
        switch (arguments[1]) {
            case "bucket" -> writeWithBucket(sample);
            case "killed" -> writeAndKill(sample, Optional.empty());
            case "backup" -> writeAndKill(original(sample), Optional.of(backupDirectory(sample)));
            case "cluster" -> writeClusterAndKill(sample, Optional.empty());
            case "cluster-backup" -> writeClusterAndKill(original(sample), Optional.of(backupDirectory(sample)));
            default -> throw new IllegalArgumentException("Unknown kind of sample: " + arguments[1]);
        }
        System.out.println("The sample was written at " + Instant.now());
        SampleArchive.pack(sample, Path.of(arguments[0]));
    }

    private static void writeWithBucket(Sample sample) throws Exception {
        try (StoreServer store = sample.store();
                FatJarNode source = sample.source();
                FatJarNode node = sample.node("node", store, source)) {
            // Relative, so that no file holds a path of the machine that wrote it.
            source.set("log.dirs", "data");
            keepFilesSmall(node);
            node.set("remote.log.manager.task.interval.ms", "200");
            node.set("remote.backup.interval.ms", "1000");
            store.start();
            source.start();
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                SampleWriter writer = new SampleWriter(node, session);
                writer.tieredTopic();
                writer.compactedTopicWithTable();
                writer.schemaAndAppendTable();
                writer.producers();
                writer.mirror(source);
                writer.streamsGroup(sample.home());
            }
            Await.passing(Duration.ofSeconds(10)); // Several backup intervals; SampleDataIT checks the backups.
            node.kill();
            assertThat(source.terminate(Await.PATIENCE)).isZero();
        }
    }

    private static void writeAndKill(Sample sample, Optional<Path> backup) throws Exception {
        try (FatJarNode node = sample.standalone()) {
            keepFilesSmall(node);
            node.start();
            System.out.println("The API token is " + new ApplicationSample(node, "app").write());
            new ReleaseCandidateSample(node).write();
            new ReleaseSample(node).write();
            try (ClientSession session = new ClientSession(node)) {
                SampleWriter writer = new SampleWriter(node, session);
                writer.compactedTopicWithTable();
                writer.schemaAndAppendTable();
                writer.producers();
                writer.view();
                writer.schedules();
                writer.smallWrites();
                if (backup.isPresent()) {
                    backUp(node, backup.get());
                }
                node.kill();
            }
        }
    }

    private static Sample original(Sample sample) {
        return new Sample(sample.home().resolve("original"));
    }

    /** The backup takes the place of the sample's data directory. */
    private static Path backupDirectory(Sample sample) throws IOException {
        return Files.createDirectories(sample.home().resolve("node")).resolve("data");
    }

    private static void backUp(FatJarNode node, Path target) throws Exception {
        try (ChildProcess command = FatJarNode.run(
                node.logDir().getParent(), "backup", target.toString(), "--keep", "3", "--http", node.http())) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command::story).isZero();
            System.out.println(command.stdout());
        }
    }

    private static void writeClusterAndKill(Sample sample, Optional<Path> backup) throws Exception {
        try (FatJarCluster cluster = sample.cluster()) {
            IntStream.rangeClosed(1, 3).mapToObj(cluster::node).forEach(SampleWriter::keepFilesSmall);
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("busy", Sample.BUSY_PARTITIONS, (short) 3));
            new ReleaseCandidateSample(cluster.node(1)).write();
            new ReleaseSample(cluster.node(1)).write();
            try (ClientSession session = new ClientSession(cluster.node(1))) {
                SampleWriter writer = new SampleWriter(cluster.node(1), session);
                writer.producers();
                writer.view();
                writer.fillBusyTopic();
                if (backup.isPresent()) {
                    session.create("states", 1, Map.of());
                    for (String state : Sample.BACKUP_STATES) {
                        writer.send("states", state, state);
                        backUp(cluster.node(1), backup.get());
                    }
                }
                for (int id = 1; id <= 3; id++) {
                    cluster.node(id).kill();
                }
            }
        }
    }

    private static void keepFilesSmall(FatJarNode node) {
        node.set("log.dirs", "data");
        node.set("log.wal.bytes", "4194304");
        node.set("log.index.size.max.bytes", "4096"); // A crash leaves indexes at their full size.
        node.set("share.coordinator.snapshot.update.records.per.snapshot", "1");
    }

    void view() throws Exception {
        session.create("cards", 1, Map.of());
        for (String region : List.of("eu", "us", "eu")) {
            send("cards", region, "{\"number\":\"4111\"}");
        }
        session.create(
                "cards-eu",
                1,
                Map.of("view.of", "cards", "view.filter", "key_text == 'eu'", "view.mask", "value.number"));
        session.admin()
                .alterConsumerGroupOffsets(
                        "billing", Map.of(new TopicPartition("cards-eu", 0), new OffsetAndMetadata(1)))
                .all()
                .get();
    }

    /** One record each that is canceled, delivered, due soon after the crash, and due in 90 years. */
    void schedules() throws Exception {
        session.create("reminders", 1, Map.of());
        session.create("later", 1, Map.of("schedule.target", "reminders", "schedule.max.delay.ms", Sample.CENTURY_MS));
        schedule("canceled", "20s");
        assertThat(http.delete("/admin/schedules/later?id=canceled").status()).isBetween(200, 204);
        schedule("overdue", "30s");
        schedule("pending", "32850d");
        schedule("delivered", "0");
        Await.until(
                "the due record is delivered",
                () -> CommittedReader.read(session.bootstrap(), "reminders", 1).equals(List.of("delivered")));
    }

    private void schedule(String id, String delay) throws Exception {
        ProducerRecord<String, String> record = new ProducerRecord<>("later", id, id);
        record.headers()
                .add("schedule-id", id.getBytes(StandardCharsets.UTF_8))
                .add("deliver-after", delay.getBytes(StandardCharsets.UTF_8));
        producer.send(record).get();
    }

    void smallWrites() throws Exception {
        session.create("busy", Sample.BUSY_PARTITIONS, Map.of());
        fillBusyTopic();
    }

    private void fillBusyTopic() throws Exception {
        for (int offset = 0; offset < Sample.BUSY_RECORDS; offset++) {
            String value = "busy-" + offset;
            ClientSession.send(
                    producer,
                    IntStream.range(0, Sample.BUSY_PARTITIONS)
                            .mapToObj(partition -> new ProducerRecord<>("busy", partition, "key", value)));
        }
    }

    void tieredTopic() throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        session.create(
                "orders",
                1,
                Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1"));
        for (int offset = 0; offset < Sample.TIERED_RECORDS; offset++) {
            send("orders", "order", Sample.tieredValue(offset));
        }
        Await.until(
                "closed segments are in the bucket only",
                () -> session.admin()
                                .listOffsets(Map.of(orders, OffsetSpec.earliestLocal()))
                                .partitionResult(orders)
                                .get()
                                .offset()
                        == Sample.TIERED_RECORDS - 1);
        session.admin()
                .alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(2, "note")))
                .all()
                .get();
    }

    /** Three commits, so that the table has delete files for updates and for tombstones. */
    void compactedTopicWithTable() throws Exception {
        session.create("stock", 1, Map.of("cleanup.policy", "compact", "table.enable", "true", "table.mode", "latest"));
        for (String key : List.of("a", "b", "c", "d")) {
            send("stock", key, key + 1);
        }
        commitTable("stock");
        send("stock", "e", "e1");
        send("stock", "f", "f1");
        send("stock", "a", "a2");
        commitTable("stock");
        send("stock", "b", null);
        send("stock", "e", null);
        commitTable("stock");
    }

    void schemaAndAppendTable() throws Exception {
        String schema = new JsonObject().put("schema", Sample.SCHEMA).encode();
        int id = http.post("/subjects/sales-value/versions", schema).json().getInteger("id");
        session.create("sales", 2, Map.of("table.enable", "true"));
        KafkaProducer<byte[], byte[]> avro = session.bytesProducer(Map.of());
        for (int amount = 1; amount <= 4; amount++) {
            byte[] value = ByteBuffer.allocate(11)
                    .put((byte) 0)
                    .putInt(id)
                    .put((byte) (4 << 1))
                    .put("Oslo".getBytes(StandardCharsets.UTF_8))
                    .put((byte) (amount << 1))
                    .array();
            avro.send(new ProducerRecord<>("sales", amount % 2, null, value)).get();
            if (amount % 2 == 0) {
                commitTable("sales");
            }
        }
    }

    void producers() throws Exception {
        session.create("clicks", 1, Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE)));
        for (int click = 0; click < 3; click++) {
            producer.send(new ProducerRecord<>("clicks", 0, Sample.FAR_FUTURE_MS, "click", "c" + click))
                    .get();
        }
        session.create("payments", 1, Map.of("cleanup.policy", "compact"));
        KafkaProducer<String, String> transactional = session.producer(Map.of("transactional.id", "payer"));
        transactional.initTransactions();
        for (String value : List.of("first", "aborted", "last")) {
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("payments", value, value)).get();
            if (value.equals("aborted")) {
                transactional.abortTransaction();
            } else {
                transactional.commitTransaction();
            }
        }
    }

    void mirror(FatJarNode source) throws Exception {
        try (ClientSession east = new ClientSession(source)) {
            east.create("events", 1, Map.of());
            KafkaProducer<String, String> events = east.producer(Map.of());
            for (int event = 0; event < 3; event++) {
                events.send(new ProducerRecord<>("events", "event", "e" + event))
                        .get();
            }
            east.admin()
                    .alterConsumerGroupOffsets(
                            "auditor", Map.of(new TopicPartition("events", 0), new OffsetAndMetadata(2)))
                    .all()
                    .get();
        }
        JsonObject link = new JsonObject()
                .put("name", Sample.LINK)
                .put("source", Map.of("bootstrap.servers", source.bootstrap()))
                .put("topics", List.of("events"));
        assertThat(http.post("/admin/mirrors", link.encode()).status()).isEqualTo(200);
        Await.until("the committed offset is mirrored", () -> committed("auditor", "events") == 2);
    }

    void streamsGroup(Path home) throws Exception {
        session.create("words", 1, Map.of());
        for (String word : List.of("mill", "race", "mill")) {
            send("words", word, word);
        }
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        Properties config = new Properties();
        config.putAll(Map.of(
                "bootstrap.servers", session.bootstrap(),
                "application.id", "counter",
                "group.protocol", "streams",
                "commit.interval.ms", "100",
                "state.dir", home.resolve("streams").toString()));
        try (KafkaStreams streams = new KafkaStreams(topology.build(), config)) {
            streams.start();
            Await.until("the words are counted", () -> committed("counter", "words") == 3);
        }
    }

    private long committed(String group, String topic) throws Exception {
        OffsetAndMetadata offset = session.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }

    private void send(String topic, String key, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, value)).get();
    }

    /** Loading a table commits the records that it lacks. */
    void commitTable(String topic) {
        Await.until(
                "the table has all records",
                () -> http.get("/iceberg/v1/namespaces/topics/tables/" + topic).status() == 200);
        Await.passing(Duration.ofSeconds(3)); // The commit can outlast the load, and a backup can run in between.
    }
}
