package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted topics come back with their records, offsets, configs and committed offsets. */
class UndeleteIT {
    private static final String DELETED = "/admin/deleted-topics";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BEFORE = new TopicPartition("orders-before", 0);

    @TempDir
    Path home;

    @Test
    void restoresATopicAfterItsNameWasReusedAndTheBrokerWasKilled() throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            try (Admin admin = Clients.admin(node.bootstrap())) {
                create(admin, "orders", Map.of("retention.ms", "123456789"));
                produce(node.bootstrap(), "old", 0, 50);
                commit(admin, 30);
                admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(10)))
                        .all()
                        .get();

                assertThat(command(node, "delete", "orders", "--yes")).contains("can be restored for");

                assertThat(admin.listTopics().names().get()).isEmpty();
                Await.until(
                        "the committed offset is hidden", () -> committed(admin).isEmpty());
                create(admin, "orders", Map.of());
                produce(node.bootstrap(), "new", 0, 5);
                commit(admin, 2);
            }
            node.kill();
            node.start();
            assertThat(http.post(DELETED + "/orders/restore", "{}").body()).contains("already exists");

            assertThat(command(node, "restore", "orders", "--as", "orders-before"))
                    .contains("40 records.");

            node.kill();
            node.start();
            assertThat(read(node.bootstrap(), BEFORE)).isEqualTo(records("old", 10, 50));
            assertThat(read(node.bootstrap(), ORDERS)).isEqualTo(records("new", 0, 5));
            try (Admin admin = Clients.admin(node.bootstrap())) {
                assertThat(committed(admin)).isEqualTo(Map.of(BEFORE, 30L, ORDERS, 2L));
                ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, BEFORE.topic());
                assertThat(admin.describeConfigs(List.of(topic))
                                .all()
                                .get()
                                .get(topic)
                                .get("retention.ms"))
                        .extracting(ConfigEntry::value)
                        .isEqualTo("123456789");
            }
            assertThat(directories(node)).containsExactly("orders-0", "orders-before-0");
        }
    }

    @Test
    void purgesOnRequestAtExpiryAndForDiskSpace() throws Exception {
        Path audit = home.resolve("audit.json");
        try (FatJarNode node = new FatJarNode(home, Map.of("audit.to", "file", "audit.file", audit.toString()))) {
            node.start();
            try (Admin admin = Clients.admin(node.bootstrap())) {
                fill(node, admin);
                assertThat(command(node, "delete", "orders", "--yes", "--purge"))
                        .contains("permanently");
                awaitPurged(node);

                fill(node, admin);
                admin.deleteTopics(List.of("orders")).all().get();
                assertThat(directories(node)).singleElement().asString().endsWith("_restorable-delete");
                assertThat(command(node, "delete", "orders", "--yes", "--purge"))
                        .contains("3 records");
                awaitPurged(node);

                fill(node, admin);
                admin.deleteTopics(List.of("orders")).all().get();
                configure(
                        admin,
                        "disk.min.free.bytes",
                        Long.toString(home.toFile().getTotalSpace()));
                awaitPurged(node);
                Await.until("the purge is logged", () -> node.story().contains("early, because"));

                configure(admin, "disk.min.free.bytes", "0");
                configure(admin, "deleted.topics.retention.ms", "1");
                fill(node, admin);
                admin.deleteTopics(List.of("orders")).all().get();
                awaitPurged(node);
                Await.untilAsserted(
                        "the broker's own purges are audited",
                        () -> assertThat(audit)
                                .content()
                                .containsSubsequence("PurgeDeletedTopic", "has only", "has expired"));
            }
        }
    }

    @Test
    void aPurgeErasesTheSetAsideLogOfAnExpiredTopicWithItsName() throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of("deleted.topics.retention.ms", "0"))) {
            node.start();
            Path log = node.logDir().resolve("orders-0");
            Path copy = Files.createDirectory(home.resolve("copy"));
            try (Admin admin = Clients.admin(node.bootstrap())) {
                create(admin, "orders", Map.of());
                produce(node.bootstrap(), "expired", 0, 1);
                for (String file : List.of("partition.metadata", "00000000000000000000.log")) {
                    Files.copy(log.resolve(file), copy.resolve(file));
                }
                admin.deleteTopics(List.of("orders")).all().get();
                create(admin, "orders", Map.of());
            }
            node.kill();
            Path setAside = Files.move(copy, log.resolveSibling("orders-0.1-stray"));
            node.start();
            assertThat(setAside).exists();

            command(node, "delete", "orders", "--yes", "--purge");

            Await.until("the log is erased", () -> Files.notExists(setAside));
        }
    }

    @Test
    void restoresAPartOfATopicOnlyOnRequest() throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            try (Admin admin = Clients.admin(node.bootstrap())) {
                fill(node, admin);
                admin.deleteTopics(List.of("orders")).all().get();
            }
            TestFiles.removeTree(node.logDir().resolve(directories(node).get(0)));

            HttpProbe.Answer rejected = http.post(DELETED + "/orders/restore", "{}");
            HttpProbe.Answer allowed = http.post(DELETED + "/orders/restore?allow_missing=true", "{}");

            assertThat(rejected.status()).isEqualTo(409);
            assertThat(rejected.body()).contains("orders-0", "--allow-missing");
            assertThat(allowed.json().getJsonArray("missing")).hasSize(1);
            Await.untilAsserted(
                    "the partition continues empty",
                    () -> assertThat(http.get("/topics/orders/partitions/0/offsets")
                                    .body())
                            .contains("\"end_offset\":0"));
        }
    }

    @Test
    void brokersThatMissTheDeletionOrTheRestoreCatchUp() throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of("transaction.state.log.num.partitions", "3"))) {
            cluster.start(1, 2, 3);
            cluster.createTopics(
                    new NewTopic("orders", 1, (short) 3), new NewTopic("only-on-3", Map.of(0, List.of(3))));
            cluster.awaitInSync("orders");
            assertThat(cluster.story())
                    .as("warnings of Java and Hazelcast")
                    .doesNotContain("WARNING:", "modular environment", "Unsafe");
            HttpProbe http = new HttpProbe(cluster.node(1).http());
            String first = cluster.node(1).bootstrap();
            Await.until(
                    "all brokers support it",
                    () -> http.get("/admin/topics/orders/dependents").json().containsKey("restorable"));
            produce(first, "old", 0, 50);
            http.produceNumbers("only-on-3", 0, 7);
            try (Admin admin = Clients.admin(first)) {
                commit(admin, 30);
            }

            cluster.node(3).process().terminate(Await.PATIENCE);
            assertThat(http.delete("/admin/topics/orders").status()).isEqualTo(200);
            assertThat(http.delete("/admin/topics/only-on-3").status()).isEqualTo(200);
            HttpProbe.Answer unavailable = http.post(DELETED + "/only-on-3/restore", "{}");
            HttpProbe.Answer restored = http.post(DELETED + "/orders/restore?as=orders-before", "{}");
            cluster.start(3);

            assertThat(unavailable.status()).isEqualTo(409);
            assertThat(unavailable.body()).contains("brokers [3]");
            assertThat(restored.json().getLong("records")).isEqualTo(50);
            cluster.awaitInSync(BEFORE.topic());
            assertThat(Await.until(
                                    "broker 3 reports its log",
                                    Await.PATIENCE,
                                    () -> http.post(DELETED + "/only-on-3/restore", "{}"),
                                    answer -> answer.status() == 200)
                            .json()
                            .getLong("records"))
                    .isEqualTo(7);

            assertThat(http.delete("/admin/topics/orders-before").status()).isEqualTo(200);
            cluster.node(2).process().terminate(Await.PATIENCE);
            assertThat(http.post(DELETED + "/orders-before/restore?as=orders", "{}")
                            .json()
                            .getJsonArray("missing"))
                    .isEmpty();
            produce(first, "old", 50, 60);
            cluster.start(2);

            cluster.awaitInSync("orders");
            assertThat(read(first, ORDERS)).isEqualTo(records("old", 0, 60));
            try (Admin admin = Clients.admin(first)) {
                assertThat(committed(admin)).isEqualTo(Map.of(ORDERS, 30L));
            }
            for (int node = 1; node <= 3; node++) {
                assertThat(directories(cluster.node(node))).containsExactly("orders-0");
            }

            // The deletion aborts the transaction, wherever its coordinator is. Each broker serves one restore.
            for (int node = 1; node <= 3; node++) {
                KafkaProducer<String, String> open = begin(first, "open-" + node);
                open.close(Duration.ZERO);
                http.delete("/admin/topics/orders");
                assertThat(new HttpProbe(cluster.node(node).http())
                                .post(DELETED + "/orders/restore?as=orders-before", "{}")
                                .body())
                        .contains("\"missing\":[]");
                http.delete("/admin/topics/orders-before");
                http.post(DELETED + "/orders-before/restore?as=orders", "{}");
            }
        }
    }

    private String command(FatJarNode node, String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of("topic"));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--http", node.http()));
        if (arguments[0].equals("delete")) {
            line.addAll(List.of("--bootstrap-server", node.bootstrap(), "--timeout", "60s"));
        }
        try (ChildProcess process = FatJarNode.run(home, line.toArray(String[]::new))) {
            assertThat(process.awaitExit(Await.PATIENCE)).as(process.story()).isZero();
            return process.story();
        }
    }

    private static KafkaProducer<String, String> begin(String bootstrap, String id) throws Exception {
        KafkaProducer<String, String> producer =
                Clients.producer(bootstrap, Map.of("transactional.id", id, "transaction.timeout.ms", "600000"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(ORDERS.topic(), id)).get();
        return producer;
    }

    private static void awaitPurged(FatJarNode node) {
        Await.until("the files are gone", () -> directories(node).isEmpty());
        assertThat(new HttpProbe(node.http())
                        .post(DELETED + "/orders/restore", "{}")
                        .status())
                .isEqualTo(404);
    }

    private static List<String> directories(FatJarNode node) throws IOException {
        try (Stream<Path> children = Files.list(node.logDir())) {
            return children.map(child -> child.getFileName().toString())
                    .filter(name -> name.startsWith("orders"))
                    .sorted()
                    .toList();
        }
    }

    private static void configure(Admin admin, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static void fill(FatJarNode node, Admin admin) throws Exception {
        create(admin, "orders", Map.of());
        produce(node.bootstrap(), "old", 0, 3);
    }

    private static void create(Admin admin, String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private static void produce(String bootstrap, String prefix, int from, int to) throws Exception {
        try (KafkaProducer<String, String> producer = Clients.producer(bootstrap, Map.of())) {
            for (int offset = from; offset < to; offset++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), prefix + offset))
                        .get();
            }
        }
    }

    private static List<String> records(String prefix, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(offset -> offset + "=" + prefix + offset)
                .toList();
    }

    private static List<String> read(String bootstrap, TopicPartition partition) {
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<String> read = new ArrayList<>();
            Await.until("all records are read", () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> read.add(record.offset() + "=" + record.value()));
                return consumer.position(partition) >= end;
            });
            return read;
        }
    }

    private static void commit(Admin admin, long offset) throws Exception {
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static Map<TopicPartition, Long> committed(Admin admin) throws Exception {
        return admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }
}
