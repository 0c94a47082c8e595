package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old segments in an object store, as Kafka's clients see them. */
@Tag("slow")
@Tag("long")
class TieringIT {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String FILLER = "x".repeat(10_000);
    private static final int RECORDS = 500;
    private static final long FIRST_MS = 1_700_000_000_000L;

    private static StoreServer server;
    private static FaultyStore store;
    private static FatJarNode node;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        server = new StoreServer(Files.createDirectories(home.resolve("store")));
        server.start();
        store = new FaultyStore(server.port()).unreliable();
        Map<String, String> settings = SmallInternalTopics.and(StoreServer.settings(store.url()));
        settings.put("remote.log.manager.task.interval.ms", "200");
        settings.put("remote.delete.delay.ms", "200");
        settings.put("remote.deleted.topics.ms", "0");
        settings.put("log.retention.check.interval.ms", "300");
        node = new FatJarNode(home, settings);
        node.start();
        admin = Clients.admin(node.bootstrap());
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
        store.close();
        server.close();
    }

    @Test
    void readsOldRecordsWhereverTheyAre() throws Exception {
        TopicPartition partition = topic("wherever", Map.of());
        // A machine that stands still for a minute would have its transaction aborted, and the commit refused as Kafka
        // refuses it.
        Map<String, Object> transactional =
                Map.of("transactional.id", "t", "transaction.timeout.ms", 800_000, "batch.size", 20_000);
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), transactional)) {
            producer.initTransactions();
            for (int value = 0; value < RECORDS; value++) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(partition.topic(), 0, FIRST_MS + value, "", value + FILLER));
                // An abort would drop a record that is not sent yet, and the Java client's commit can overtake it.
                producer.flush();
                if (value % 3 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        awaitLocalStart(partition);

        List<ConsumerRecord<String, String>> committed = read(partition, "read_committed", RECORDS - 167);
        List<ConsumerRecord<String, String>> all = read(partition, "read_uncommitted", RECORDS);

        assertThat(committed)
                .extracting(TieringIT::number)
                .doesNotHaveDuplicates()
                .allMatch(value -> value % 3 != 0);
        assertThat(all).extracting(TieringIT::number).doesNotHaveDuplicates().hasSize(RECORDS);
        assertThat(offset(partition, OffsetSpec.earliest()).offset()).isZero();
        assertThat(offset(partition, OffsetSpec.latestTiered()).offset())
                .isGreaterThanOrEqualTo(
                        offset(partition, OffsetSpec.earliestLocal()).offset() - 1);
        assertThat(offset(partition, OffsetSpec.forTimestamp(FIRST_MS)).offset())
                .isZero();
        // What ended the first transaction has the time at which it did.
        assertThat(offset(partition, OffsetSpec.forTimestamp(FIRST_MS + 7)).offset())
                .isEqualTo(1);
    }

    @Test
    @RequiresFeature("queues")
    void listsDlqRecordsThatAreOnlyInRemoteStorage() throws Exception {
        TopicPartition partition = topic("dlq.tiered", Map.of("errors.deadletterqueue.group.enable", "true"));
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            ProducerRecord<String, String> rejected = new ProducerRecord<>(partition.topic(), "rejected");
            // In Kafka's order: the headers before the topic are those of the original record.
            rejected.headers()
                    .add("__dlq.errors.topic", "orders".getBytes(StandardCharsets.UTF_8))
                    .add("__dlq.errors.partition", "0".getBytes(StandardCharsets.UTF_8))
                    .add("__dlq.errors.offset", "7".getBytes(StandardCharsets.UTF_8))
                    .add("__dlq.errors.group", "billing".getBytes(StandardCharsets.UTF_8));
            producer.send(rejected).get();
        }
        write(partition);
        awaitLocalStart(partition);
        HttpProbe http = new HttpProbe(node.http());

        // The store is unreliable, so a request may fail. The first one that succeeds must be complete.
        HttpProbe.Answer listed = Await.until(
                "the DLQ is listed",
                Await.PATIENCE,
                () -> http.get("/admin/dead-letters/dlq.tiered/records"),
                response -> response.status() == 200);

        assertThat(listed.json().getJsonArray("records")).as(listed.body()).hasSize(1);
    }

    @Test
    @RequiresFeature("iceberg")
    void tablesHaveTheOldRecordsToo() throws Exception {
        TopicPartition partition = topic("tabled", Map.of());
        write(partition);
        awaitLocalStart(partition);
        HttpProbe http = new HttpProbe(node.http());

        http.send(
                "PATCH",
                "/admin/topics/tabled/configs",
                "application/json",
                "{\"configs\":{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}}");
        http.get("/iceberg/v1/namespaces/topics/tables/tabled");

        Await.until(
                "the table has come to the end",
                () -> http.get("/admin/tables/tabled")
                        .json()
                        .getJsonArray("partitions")
                        .encode()
                        .contains("\"end_offset\":" + RECORDS));
        assertThat(http.get("/admin/tables/tabled").json().getLong("rows")).isEqualTo(RECORDS);
    }

    @Test
    void plansCountWhatIsInTheStore() throws Exception {
        TopicPartition partition = topic("planned", Map.of());
        write(partition);
        awaitLocalStart(partition);
        long onDisk = offset(partition, OffsetSpec.earliestLocal()).offset();

        assertThat(lossesOf("{\"retention.ms\":\"1000\"}", "delete")).isEqualTo(RECORDS);
        assertThat(lossesOf("{\"remote.storage.enable\":\"false\",\"remote.log.delete.on.disable\":\"true\"}", "store"))
                .isBetween(onDisk, (long) RECORDS);
        assertThat(read(partition, "read_uncommitted", RECORDS)).hasSize(RECORDS);
    }

    @Test
    void recordsAreLagEvenIfAllOfThemAreInTheStore() throws Exception {
        TopicPartition partition = topic("lagging", Map.of("local.retention.ms", "1"));
        write(partition);
        awaitLocalStart(partition, RECORDS - 1);

        admin.alterConsumerGroupOffsets("lagging", Map.of(partition, new OffsetAndMetadata(1)))
                .all()
                .get();

        HttpProbe http = new HttpProbe(node.http());
        Await.untilAsserted(
                "the lag is known",
                () -> assertThat(http.get("/admin/groups/lagging/lag").json().getLong("lag"))
                        .isEqualTo(RECORDS - 1));
    }

    private static long lossesOf(String configs, String how) {
        var plan = new HttpProbe(node.http())
                .send(
                        "PATCH",
                        "/admin/topics/planned/configs?dry_run=true",
                        "application/json",
                        "{\"configs\":" + configs + "}")
                .json();
        return plan.getJsonArray("losses").stream()
                .map(JsonObject.class::cast)
                .filter(loss -> loss.getString("how").equals(how))
                .mapToLong(loss -> loss.getLong("records"))
                .sum();
    }

    @Test
    void deletesWhatNobodyWantsAnyMore() throws Exception {
        TopicPartition partition = topic("unwanted", Map.of());
        write(partition);
        awaitLocalStart(partition);

        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(150)))
                .all()
                .get();

        assertThat(offset(partition, OffsetSpec.earliest()).offset()).isEqualTo(150);
        assertThat(read(partition, "read_uncommitted", RECORDS - 150).get(0).offset())
                .isEqualTo(150);
        String id = idOf(partition.topic());
        admin.deleteTopics(List.of(partition.topic())).all().get();
        Await.until("its objects are gone", () -> server.keys().stream().noneMatch(key -> key.contains(id)));
    }

    /** The numbers are those of a Kafka 4.4 with the same records, whose copies were files. */
    @Test
    void tellsOffsetsAsKafkaDoes() throws Exception {
        TopicPartition partition = topic("compared", Map.of());
        try (KafkaProducer<String, String> producer = Clients.producer(
                node.bootstrap(), Map.of("batch.size", 0, "linger.ms", 0, "enable.idempotence", false))) {
            for (int value = 0; value < RECORDS; value++) {
                var _ = producer.send(
                        new ProducerRecord<>(partition.topic(), 0, FIRST_MS + value, "", value + " " + FILLER));
            }
        }

        awaitOffsets(partition, 0, 312, 415, 416, 100);
        delete(partition, 50);
        awaitOffsets(partition, 50, 312, 415, 416, 100);
        delete(partition, 150);
        awaitOffsets(partition, 150, 312, 415, 416, 150);
        assertThat(offset(partition, OffsetSpec.earliest()).leaderEpoch()).contains(0);
        delete(partition, 495);
        awaitOffsets(partition, 495, 495, 415, 495, 495);
        assertThat(offset(partition, OffsetSpec.maxTimestamp()).offset()).isEqualTo(RECORDS - 1);
        delete(partition, RECORDS);
        awaitOffsets(partition, RECORDS, RECORDS, 415, -1, -1);
    }

    private static void delete(TopicPartition partition, long before) throws Exception {
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                .all()
                .get();
    }

    private static void awaitOffsets(
            TopicPartition partition, long earliest, long onDisk, long copied, long pending, long sinceTheHundredth) {
        Await.until(
                "offsets are as expected",
                Await.PATIENCE,
                () -> List.of(
                        offset(partition, OffsetSpec.earliest()).offset(),
                        offset(partition, OffsetSpec.earliestLocal()).offset(),
                        offset(partition, OffsetSpec.latestTiered()).offset(),
                        offset(partition, OffsetSpec.earliestPendingUpload()).offset(),
                        offset(partition, OffsetSpec.forTimestamp(FIRST_MS + 100))
                                .offset()),
                List.of(earliest, onDisk, copied, pending, sinceTheHundredth)::equals);
    }

    @Test
    void keepsWhatIsOnDisksWhenTheStoreIsTurnedOff() throws Exception {
        TopicPartition partition = topic("ended", Map.of());
        write(partition);
        awaitLocalStart(partition);
        String id = idOf("ended");

        alter("ended", Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));

        Await.until("its objects are gone", () -> server.keys().stream().noneMatch(key -> key.contains(id)));
        long first = offset(partition, OffsetSpec.earliest()).offset();
        assertThat(first)
                .isPositive()
                .isEqualTo(offset(partition, OffsetSpec.earliestLocal()).offset());
        assertThat(read(partition, "read_uncommitted", RECORDS - (int) first)
                        .get(0)
                        .offset())
                .isEqualTo(first);
        alter("ended", Map.of("remote.storage.enable", "true"));
        Await.until(
                "what is here is copied from its beginning",
                () -> offset(partition, OffsetSpec.latestTiered()).offset() > first);
        assertThat(offset(partition, OffsetSpec.earliest()).offset()).isEqualTo(first);
    }

    private static void alter(String topic, Map<String, String> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(new ConfigEntry(setting.getKey(), setting.getValue()), OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes))
                .all()
                .get();
    }

    @Test
    void countsWhatGoesToTheStoreAndComesFromThere() throws Exception {
        TopicPartition partition = topic("counted", Map.of());
        write(partition);
        awaitLocalStart(partition);
        read(partition, "read_uncommitted", 10);

        String metrics = new HttpProbe(node.http()).get("/metrics").body();

        for (String name : List.of("copybytes", "copyrequests", "fetchbytes", "fetchrequests")) {
            assertThat(metrics).containsPattern("kafka_server_brokertopicmetrics_remote" + name + "_total [1-9]");
        }
        assertThat(metrics)
                .contains("kafka_server_brokertopicmetrics_remotecopylagsegments ")
                .containsPattern("millrace_remote_copy_due_seconds [0-9]");
    }

    @Test
    void readsManyPartitionsAtOnceFromAStoreThatIsLate() throws Exception {
        int count = 60;
        Map<String, String> configs = Map.of(
                "remote.storage.enable", "true", "segment.ms", "100", "local.retention.ms", "1", "retention.ms", "-1");
        admin.createTopics(List.of(new NewTopic("wide", count, (short) 1).configs(configs)))
                .all()
                .get();
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition("wide", number))
                .toList();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            for (int number = 0; number < count; number++) {
                var _ = producer.send(new ProducerRecord<>("wide", number, "", "old"));
            }
        }
        partitions.forEach(partition -> awaitLocalStart(partition, 0));
        store.latencyMs(200);
        List<String> read = new ArrayList<>();

        try (KafkaConsumer<String, String> consumer = Clients.consumer(node.bootstrap(), Map.of())) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            Await.until("all have come", () -> {
                consumer.poll(POLL).forEach(record -> read.add(record.value()));
                return read.size() == count;
            });
        } finally {
            store.latencyMs(0);
        }

        assertThat(read).hasSize(count).containsOnly("old");
    }

    @Test
    void showsWhatIsWhereAndWhatItCosts() throws Exception {
        TopicPartition partition = topic("shown", Map.of());
        write(partition);
        awaitOffsets(partition, 0, 312, 415, 416, 100);

        JsonObject shown =
                new HttpProbe(node.http()).get("/admin/topics/shown/store").json();

        assertThat(shown.getLong("store_objects")).isEqualTo(4);
        assertThat(shown.getLong("remote_bytes")).isBetween(4_160_000L, 4_200_000L);
        assertThat(shown.getDouble("cost_per_month"))
                .isEqualTo(shown.getLong("remote_bytes") / (double) (1 << 30) * 0.023);
        assertThat(shown.getLong("next_copy_in_ms")).isNotNegative();
        assertThat(shown.getJsonArray("partitions").getJsonObject(0).getMap())
                .containsEntry("store_end_offset", 416)
                .containsEntry("disk_start_offset", 312);
        try (ChildProcess command = InProcessCommand.run("topic", "storage", "shown", "--http", node.http())) {
            assertThat(command.awaitExit(Await.PATIENCE)).isZero();
            assertThat(command.story()).contains("has 4.0 MB in remote storage (4 objects)", "local start", "312");
        }
    }

    @Test
    void refusesADefaultThatWouldCompactWhatIsInTheStore() throws Exception {
        topic("a-whole", Map.of());

        Object answer = Await.completed(alterNodes("log.cleanup.policy", "compact", OpType.SET));

        assertThat(answer).asString().contains("a-whole", "cleanup.policy=delete");
    }

    @Test
    void readsNoFasterThanItIsToldUntilItIsToldOtherwise() throws Exception {
        TopicPartition partition = topic("paced", Map.of());
        write(partition);
        awaitLocalStart(partition);
        String limit = "remote.log.manager.fetch.max.bytes.per.second";
        HttpProbe http = new HttpProbe(node.http());
        alterNodes(limit, "1", OpType.SET).get();
        try {
            http.get("/topics/paced/partitions/0/records?offset=0&timeout=1000");

            assertThat(http.get("/topics/paced/partitions/0/records?offset=150&timeout=1000")
                            .body())
                    .doesNotContain("150x");
        } finally {
            alterNodes(limit, "", OpType.DELETE).get();
        }
        assertThat(read(partition, "read_uncommitted", RECORDS)).hasSize(RECORDS);
    }

    private static KafkaFuture<Void> alterNodes(String key, String value, OpType how) {
        return admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), how))))
                .all();
    }

    @Test
    void copiesTheDisksAnewWhenAllObjectsAreGivenUp() throws Exception {
        TopicPartition partition = topic("anew", Map.of());
        write(partition);
        awaitOffsets(partition, 0, 312, 415, 416, 100);
        String id = idOf("anew");
        node.terminate(Await.PATIENCE);
        for (String key : server.keys()) {
            if (key.contains(id)) {
                Files.delete(server.object(key));
            }
        }
        node.start();

        store.faults(
                (method, path) -> method.equals("DELETE") && path.contains(id) ? StoreFault.BUSY : StoreFault.NONE);
        try {
            alter("anew", Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
            Await.until(
                    "it is on the disk alone",
                    () -> offset(partition, OffsetSpec.earliest()).offset() == 312);
            alter("anew", Map.of("remote.storage.enable", "true")); // Before the last objects are gone.
            write(partition);
        } finally {
            store.faults((method, path) -> StoreFault.NONE);
        }

        awaitLocalStart(partition, RECORDS);
        assertThat(read(partition, "read_uncommitted", 2 * RECORDS - 312).get(0).offset())
                .isEqualTo(312);
    }

    @Test
    void saysWhatANodeLacksThatIsStartedWithoutItsStore() throws Exception {
        TopicPartition partition = topic("forgotten", Map.of());
        write(partition);
        awaitLocalStart(partition);
        node.terminate(Await.PATIENCE);
        node.set("remote.log.storage.system.enable", "false");
        try {
            node.start();

            Await.until(
                    "the alert",
                    () -> new HttpProbe(node.http())
                            .get("/admin/alerts")
                            .body()
                            .contains("has no remote storage configured"));
            assertThat(node.story()).contains("has no remote storage configured");
        } finally {
            node.terminate(Await.PATIENCE);
            node.set("remote.log.storage.system.enable", "true");
            node.start();
        }
    }

    private static String idOf(String topic) throws Exception {
        return Objects.requireNonNull(admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic))
                .topicId()
                .toString();
    }

    @Test
    void waitsForAStoreThatIsAwayAndServesEverythingElse() throws Exception {
        TopicPartition partition = topic("patient", Map.of());
        write(partition);
        awaitLocalStart(partition);
        store.faults(
                (method, path) -> path.contains(".seg") && method.equals("GET") ? StoreFault.BUSY : StoreFault.NONE);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));

            assertThat(consumer.poll(Duration.ofSeconds(2)).isEmpty()).isTrue();
            write(partition);
            store.faults((method, path) -> StoreFault.NONE);

            Await.until("old records come", () -> !consumer.poll(POLL).isEmpty());
        } finally {
            store.faults((method, path) -> StoreFault.NONE);
        }
    }

    @Test
    @RequiresFeature("search")
    void namesObjectsThatAreCutOrGoneAndSearchesTheRest() throws Exception {
        TopicPartition partition = topic("holed", Map.of());
        write(partition);
        awaitLocalStart(partition, 300); // Three objects at least.
        String id = idOf("holed");
        List<String> objects = server.keys().stream()
                .filter(key -> key.contains(id) && key.endsWith(".seg"))
                .toList();
        Files.write(server.object(objects.get(0)), new byte[500_000]);
        Files.delete(server.object(objects.get(1)));
        HttpProbe http = new HttpProbe(node.http());

        assertThat(http.get("/topics/holed/partitions/0/records?offset=0&timeout=10000")
                        .body())
                .contains("is truncated", objects.get(0));
        long sound = Long.parseLong(
                objects.get(2).substring(objects.get(2).lastIndexOf('/') + 1).split("-", -1)[1]);
        assertThat(http.get("/topics/holed/partitions/0/records/" + sound).status())
                .isEqualTo(200);
        assertThat(http.get("/topics/holed/search?order=oldest&value=499x").body())
                .contains("\"reason\":\"end\"", "\"matches\":1", "skipped these records");
        String place = "{\"partitions\":[{\"topic\":\"holed\",\"partition\":0}]}";
        http.postKafka("/consumers/holed", "json", "{\"name\":\"one\",\"format\":\"binary\"}");
        http.postKafka("/consumers/holed/instances/one/assignments", "json", place);
        http.postKafka("/consumers/holed/instances/one/positions/beginning", "json", place);
        assertThat(http.get("/consumers/holed/instances/one/records?timeout=10000")
                        .body())
                .contains("is truncated");
        assertThat(http.get("/admin/alerts").body())
                .contains("remote_records_unreadable", "--topic holed:0 --to ")
                .doesNotContain("remote_store_unavailable");
    }

    private static TopicPartition topic(String name, Map<String, String> more) throws Exception {
        Map<String, String> configs = new HashMap<>(more);
        configs.put("remote.storage.enable", "true");
        configs.put("segment.bytes", "1048576");
        configs.put("local.retention.bytes", "1048576");
        configs.put("retention.ms", "-1");
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all()
                .get();
        return new TopicPartition(name, 0);
    }

    private static void write(TopicPartition partition) {
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            for (int value = 0; value < RECORDS; value++) {
                var _ = producer.send(new ProducerRecord<>(partition.topic(), 0, FIRST_MS + value, "", value + FILLER));
            }
        }
    }

    private static void awaitLocalStart(TopicPartition partition) {
        awaitLocalStart(partition, 200);
    }

    private static void awaitLocalStart(TopicPartition partition, long behind) {
        Await.until(
                "files are deleted",
                () -> offset(partition, OffsetSpec.earliestLocal()).offset() > behind);
    }

    private static ListOffsetsResultInfo offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get();
    }

    private static int number(ConsumerRecord<String, String> read) {
        return Integer.parseInt(read.value().replace(FILLER, ""));
    }

    private static List<ConsumerRecord<String, String>> read(TopicPartition partition, String isolation, int count) {
        List<ConsumerRecord<String, String>> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(node.bootstrap(), Map.of("isolation.level", isolation))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            Await.until(count + " records", () -> {
                consumer.poll(POLL).forEach(read::add);
                return read.size() >= count;
            });
        }
        return read;
    }
}
