package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose disks are gone comes back from its object store. */
@Tag("slow")
@RequiresFeature({"queues", "schemas"})
class RestoreIT {
    private static final Duration QUIET = Duration.ofSeconds(4);
    private static final String FILLER = "x".repeat(10_000);
    private static final String LATER = "later";
    private static final int RECORDS = 500;
    private static final int READ = 300;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition PASSING = new TopicPartition("passing", 0);
    private static final TopicPartition STOCK = new TopicPartition("stock", 0);

    @Test
    void bringsBackRecordsPositionsUsersAndSchemas(@TempDir Path home) throws Exception {
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")));
                FaultyStore proxy = new FaultyStore(store.port()).unreliable()) {
            store.start();
            try (FatJarNode node = new FatJarNode(home, settings(proxy))) {
                node.start();
                long end = fill(node);
                awaitCopies(store, node.bootstrap(), 1);
                awaitEveryNode(store, 1);
                node.process().kill();
                delete(node.logDir());

                assertThat(restore(home, node)).contains("used the bucket");
                silence(store);
                assertThat(restore(home, node))
                        .contains("not uploaded: orders.")
                        .contains("no data in remote storage: later, passing.")
                        .contains("millrace.clone")
                        .contains("Restore complete");
                node.start();
                assertThat(node.logDir().resolve("millrace.clone")).exists();

                check(node, end);
                deleteByMistake(node, end);
            }
        }
    }

    @Test
    void bringsBackAClusterFromMostOfItsNodes(@TempDir Path home) throws Exception {
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")));
                FaultyStore proxy = new FaultyStore(store.port()).unreliable()) {
            store.start();
            try (FatJarCluster cluster = new FatJarCluster(home, 3, settings(proxy))) {
                cluster.start(1, 2, 3);
                cluster.createTopics(
                        new NewTopic("stock", 4, (short) 3).configs(Map.of("cleanup.policy", "compact")),
                        new NewTopic("passing", 4, (short) 3),
                        new NewTopic("alone", Map.of(0, List.of(3))));
                write(cluster);
                awaitCopies(store, cluster.bootstrap(), 3);
                awaitEveryNode(store, 3);
                for (int node = 1; node <= 3; node++) {
                    cluster.node(node).process().kill();
                    delete(cluster.node(node).logDir());
                }
                silence(store);

                assertThat(restore(home, cluster.node(1))).contains("has brokers [1, 2, 3]");
                assertThat(restore(home, cluster.node(2))).contains("Restore complete");
                cluster.start(1, 2, 3); // The third copies everything from the others, and says what they do not have.

                assertThat(cluster.node(3).process().story()).contains("alone-0 had no replica on another broker");

                cluster.awaitInSync("stock");
                cluster.awaitInSync("passing");
                try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster.bootstrap(), Map.of())) {
                    List<TopicPartition> stock = IntStream.range(0, 4)
                            .mapToObj(partition -> new TopicPartition("stock", partition))
                            .toList();
                    consumer.assign(stock);
                    consumer.seekToBeginning(stock);
                    assertThat(read(consumer, 100)).contains("0", "99");
                }
                write(cluster);
            }
        }
    }

    private static void write(FatJarCluster cluster) {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of())) {
            for (int value = 0; value < 100; value++) {
                for (String topic : List.of("stock", "passing", "alone")) {
                    var _ = producer.send(new ProducerRecord<>(topic, "item " + value, "" + value));
                }
            }
        }
    }

    private static Map<String, String> settings(FaultyStore store) {
        Map<String, String> settings = SmallInternalTopics.and(StoreServer.settings(store.url()));
        settings.put("remote.log.manager.task.interval.ms", "200");
        settings.put("remote.backup.interval.ms", "500");
        settings.put("log.retention.check.interval.ms", "300");
        return settings;
    }

    /** Returns the first offset that the store lacks. */
    private static long fill(FatJarNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 1, (short) 1)
                                    .configs(Map.of(
                                            "remote.storage.enable", "true",
                                            "segment.bytes", "1048576",
                                            "local.retention.bytes", "1048576")),
                            new NewTopic("stock", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                            new NewTopic("passing", 1, (short) 1)))
                    .all()
                    .get();
            for (int value = 0; value < RECORDS; value++) {
                for (ProducerRecord<String, String> record : List.of(
                        new ProducerRecord<>("orders", 0, "", value + FILLER),
                        new ProducerRecord<>("stock", 0, "item " + value % 10, "" + value),
                        new ProducerRecord<>("passing", 0, "", "" + value))) {
                    var _ = producer.send(record);
                }
            }
            producer.flush();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all()
                    .get();
            try (KafkaConsumer<String, String> consumer =
                    Clients.consumer(node.bootstrap(), Map.of("group.id", "billing"))) {
                consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(READ, Optional.of(0), "")));
            }
            try (KafkaConsumer<String, String> consumer =
                    Clients.consumer(node.bootstrap(), Map.of("group.id", "ahead"))) {
                consumer.commitSync(Map.of(
                        ORDERS, new OffsetAndMetadata(RECORDS, Optional.of(0), ""),
                        PASSING, new OffsetAndMetadata(RECORDS, Optional.of(0), "")));
            }
            settle(node, admin);
            if (InstalledFeatures.contains("schemas")) {
                assertThat(new HttpProbe(node.http())
                                .post("/subjects/orders-value/versions", "{\"schema\":\"\\\"string\\\"\"}")
                                .status())
                        .isEqualTo(200);
            }
            return Await.until(
                    "full segments are copied",
                    Await.PATIENCE,
                    () -> admin.listOffsets(Map.of(ORDERS, OffsetSpec.latestTiered()))
                                    .partitionResult(ORDERS)
                                    .get()
                                    .offset()
                            + 1,
                    copied -> copied > READ);
        }
    }

    /** A share group is known once somebody has read with it. */
    private static void settle(FatJarNode node, Admin admin) throws Exception {
        try (KafkaShareConsumer<String, String> consumer =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "queue"))) {
            consumer.subscribe(List.of("orders", "passing"));
            Await.until("the group has begun", () -> {
                consumer.poll(Duration.ofMillis(100));
                return settled(admin).size() == 2;
            });
        }
        admin.alterShareGroupOffsets("queue", Map.of(ORDERS, (long) READ, PASSING, (long) RECORDS))
                .all()
                .get();
    }

    private static Map<TopicPartition, Long> settled(Admin admin) throws Exception {
        Map<TopicPartition, Long> starts = new HashMap<>();
        admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("queue")
                .get()
                .forEach((partition, place) -> starts.put(partition, place.startOffset()));
        return starts;
    }

    /** Until a copy of the metadata knows a topic that was made now. */
    private static void awaitCopies(StoreServer store, String bootstrap, int replicas) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            admin.createTopics(List.of(new NewTopic(LATER, 1, (short) replicas)))
                    .all()
                    .get();
        }
        Await.slowlyUntil("the metadata is copied", Await.PATIENCE, () -> knowsLater(store));
    }

    private static boolean knowsLater(StoreServer store) throws IOException {
        for (String key : store.keys()) {
            if (key.endsWith(".metadata")
                    && Files.readString(store.object(key), StandardCharsets.ISO_8859_1)
                            .contains(LATER)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Each node copies the logs that it leads, and one the metadata, twice a second: none has anything left when nothing new came for a while.
     *
     * @param nodes that write an index
     */
    private static void awaitEveryNode(StoreServer store, int nodes) {
        AtomicReference<List<String>> seen = new AtomicReference<>(List.of());
        AtomicLong sinceNanos = new AtomicLong(System.nanoTime());
        Await.slowlyUntil("all logs are copied", Await.PATIENCE, () -> {
            List<String> now = store.keys().stream()
                    .filter(key -> key.endsWith(".index") || key.endsWith(".metadata"))
                    .toList();
            if (!now.equals(seen.getAndSet(now))) {
                sinceNanos.set(System.nanoTime());
            }
            return now.stream().filter(key -> key.endsWith(".index")).count() >= nodes
                    && System.nanoTime() - sinceNanos.get() > QUIET.toNanos();
        });
    }

    private static String restore(Path home, FatJarNode node) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(node.startArguments()));
        arguments.set(0, "restore");
        arguments.add("--yes");
        try (ChildProcess command = FatJarNode.run(home, arguments.toArray(String[]::new))) {
            command.awaitExit(Await.PATIENCE);
            return command.stdout() + command.stderr();
        }
    }

    /** Lets minutes pass in the store since a node has written there. */
    private static void silence(StoreServer store) throws IOException {
        for (String key : store.keys()) {
            if (key.contains("/p/")) {
                Files.setLastModifiedTime(
                        store.object(key), FileTime.from(Instant.now().minus(Duration.ofMinutes(10))));
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void check(FatJarNode node, long end) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            assertThat(admin.describeUserScramCredentials(List.of("ann"))
                            .description("ann")
                            .get()
                            .credentialInfos())
                    .hasSize(1);
            assertThat(producer.send(new ProducerRecord<>("orders", 0, "", "new"))
                            .get()
                            .offset())
                    .isGreaterThanOrEqualTo(end);
        }
        if (InstalledFeatures.contains("schemas")) {
            assertThat(new HttpProbe(node.http())
                            .get("/subjects/orders-value/versions/1")
                            .body())
                    .contains("string");
        }
        try (Admin admin = Clients.admin(node.bootstrap())) {
            Map<TopicPartition, OffsetAndMetadata> ahead = admin.listConsumerGroupOffsets("ahead")
                    .partitionsToOffsetAndMetadata()
                    .get();
            assertThat(Objects.requireNonNull(ahead.get(ORDERS)).offset()).isEqualTo(end);
            assertThat(Objects.requireNonNull(ahead.get(PASSING)).offset()).isZero();
            assertThat(settled(admin)).isEqualTo(Map.of(ORDERS, (long) READ, PASSING, 0L));
        }
        // Who had read what is lost goes on with what came in its place, and begins nothing anew.
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(node.bootstrap(), Map.of("group.id", "ahead", "auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(ORDERS));
            assertThat(read(consumer, 1)).containsExactly("new");
        }
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(node.bootstrap(), Map.of("group.id", "billing", "auto.offset.reset", "none"))) {
            consumer.assign(List.of(ORDERS));
            List<String> orders = read(consumer, end - READ + 1);
            assertThat(orders.get(0)).isEqualTo(READ + FILLER);
            assertThat(orders).endsWith("new");
            consumer.seekToBeginning(List.of(ORDERS));
            assertThat(read(consumer, end + 1).get(0)).isEqualTo(0 + FILLER);
            consumer.assign(List.of(STOCK));
            consumer.seekToBeginning(List.of(STOCK));
            assertThat(read(consumer, 10)).contains("499", "490");
        }
    }

    /** A topic alone comes back, too. */
    private static void deleteByMistake(FatJarNode node, long end) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.deleteTopics(List.of("orders")).all().get();
        }
        HttpProbe http = new HttpProbe(node.http());
        Await.until(
                "its files are gone",
                () -> http.post("/admin/deleted-topics/orders/restore?dry_run=true", "{}")
                                .status()
                        == 200);
        assertThat(http.post("/admin/deleted-topics/orders/restore", "{}")
                        .json()
                        .getLong("records"))
                .isGreaterThanOrEqualTo(end);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            assertThat(read(consumer, end)).startsWith(0 + FILLER).hasSize((int) end);
        }
    }

    private static List<String> read(KafkaConsumer<String, String> consumer, long count) {
        List<String> values = new ArrayList<>();
        Await.until(count + " records", () -> {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                values.add(record.value());
            }
            return values.size() >= count;
        });
        return values;
    }
}
