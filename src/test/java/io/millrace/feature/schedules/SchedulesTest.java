package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.log.record.RecordReader;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Schedule topics on a whole broker, through Kafka clients, HTTP and the command line. */
@TestInstance(Lifecycle.PER_CLASS)
class SchedulesTest {
    private final Path home;
    private HttpNode broker;
    private Admin admin;
    private KafkaProducer<String, String> producer;

    SchedulesTest(@TempDir Path home) throws IOException {
        this.home = home;
        start();
    }

    private void start() throws IOException {
        broker = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true",
                "transaction.state.log.num.partitions",
                "1",
                "offsets.topic.num.partitions",
                "1",
                "log.retention.check.interval.ms",
                "100",
                "log.cleaner.backoff.ms",
                "100");
        admin = Clients.admin(broker.bootstrap());
        producer = Clients.producer(broker.bootstrap(), Map.of("linger.ms", 0));
    }

    @AfterAll
    void stop() {
        producer.close();
        admin.close();
        broker.close();
    }

    @Test
    void deliversInOrderOfDueTimeWhatWasNotCanceledOrReplaced() throws Exception {
        create("order", Map.of(), Map.of());
        long canceled = send("order", "by offset", "deliver-after=1h");
        send("order", "by id", "deliver-after=1h", "schedule-id=a");
        send("order", "replaced", "deliver-after=1h", "schedule-id=b");
        send("order", null, "schedule-id=a");
        send("order", "", "schedule-cancel=" + canceled);
        long dueMs = System.currentTimeMillis() + 300;

        send("order", "past", "deliver-at=2020-01-01T00:00:00Z", "delivery-note=7");
        send("order", "replacement", "deliver-at=" + dueMs, "schedule-id=b");

        List<ConsumerRecord<String, String>> records = read("order", 2);
        assertThat(records).extracting(ConsumerRecord::value).containsExactly("past", "replacement");
        assertThat(records.get(1).timestamp()).isGreaterThanOrEqualTo(dueMs);
        assertThat(Delivered.headers(records.get(0)))
                .containsOnlyKeys("delivery-note", "scheduled-for", "scheduled-from");
        awaitPending("order", 0);
    }

    @Test
    void deliversOnlyCommittedRecordsAndIsNotDelayedByAnOpenTransaction() throws Exception {
        create("txn", Map.of(), Map.of());

        try (var transactional = Clients.producer(broker.bootstrap(), Map.of("transactional.id", "outbox"))) {
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("txn-later", "aborted")).get();
            transactional.abortTransaction();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("txn-later", "committed")).get();
            send("txn", "plain");
            read("txn", 1);
            transactional.commitTransaction();
        }

        assertThat(read("txn", 2)).extracting(ConsumerRecord::value).containsExactly("plain", "committed");
        awaitPending("txn", 0);
    }

    @Test
    void rejectsACronItemThatWouldBeMisread() throws Exception {
        create("misread", Map.of(), Map.of());

        assertThat(rejection("misread", "k", "schedule-id=a", "deliver-cron=0 0 9 5L * *"))
                .hasMessageContaining("'5L'");
    }

    @Test
    void cancelsRecordsWhoseTransactionIsStillOpen() throws Exception {
        create("open", Map.of(), Map.of());
        try (var transactional = Clients.producer(broker.bootstrap(), Map.of("transactional.id", "open"))) {
            transactional.initTransactions();
            transactional.beginTransaction();
            for (String id : List.of("a", "b", "c", "d", "kept")) {
                transactional
                        .send(Delivered.record("open-later", null, id, "schedule-id=" + id))
                        .get();
            }

            send("open", null, "schedule-id=a");
            send("open", "", "schedule-cancel=1");
            assertThat(Stream.of("?id=c", "/0/3", "?id=a", "/0/3"))
                    .extracting(which -> broker.http()
                            .delete("/admin/schedules/open-later" + which)
                            .status())
                    .containsExactly(200, 200, 404, 404);
            transactional.commitTransaction();
        }

        assertThat(read("open", 1)).extracting(ConsumerRecord::value).containsExactly("kept");
    }

    @Test
    void deliversToThePartitionThatTheProducerChose() throws Exception {
        admin.createTopics(List.of(new NewTopic("wide", 6, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        createTopic("wide-later", Map.of("schedule.target", "wide", "schedule.partitioner", "crc32"))
                .get();

        broker.http().postKafka("/topics/wide/partitions/4", "json", """
                {"records": [{"key": "k", "value": 4, "deliver_after": 0}]}""");
        producer.send(Delivered.record("wide-later", "123456789", Long.toString(0xCBF43926L % 6)))
                .get();
        admin.createTopics(List.of(new NewTopic("wide-same", Optional.empty(), Optional.empty())
                        .configs(Map.of("schedule.target", "wide"))))
                .all()
                .get();
        for (int partition = 0; partition < 6; partition++) {
            producer.send(new ProducerRecord<>("wide-same", partition, "same", Integer.toString(partition)))
                    .get();
        }

        assertThat(read("wide", 8)).allSatisfy(record -> {
            assertThat(record.partition()).hasToString(record.value());
            assertThat(Delivered.headers(record)).doesNotContainKey("deliver-partition");
        });
        assertThat(rejection("wide", "k", "deliver-partition=6")).hasMessageContaining("Partition 6");
        assertThat(rejection("wide", "k", "deliver-partition=-1")).hasMessageContaining("partition number");
    }

    @Test
    void searchesPendingRecordsButNotTheirMaskedFields() throws Exception {
        create("cards", Map.of(), Map.of("masked.fields", "value.card,headers[\"schedule-id\"]"));
        for (int index = 0; index < 700; index++) {
            var _ = producer.send(Delivered.record("cards-later", null, "{}", "deliver-after=1h"));
        }
        send("cards", "{\"name\":\"Ann\",\"card\":\"secret\"}", "deliver-after=2h", "schedule-id=secret-id");
        awaitPending("cards", 701);
        String path = "/admin/schedules/cards-later";
        assertThat(broker.http().delete(path + "/0/700?dry_run=true").status()).isEqualTo(200);
        assertThat(command("describe", "cards-later", "--search", "ANN", "--json"))
                .containsOnlyOnce("offset")
                .contains("secret-id");

        allow("cards-later", "User:ANONYMOUS", AclOperation.DESCRIBE);
        Answer denied = broker.http().get(path + "?content=true");
        allow("masked:cards-later", "User:ANONYMOUS", AclOperation.READ);

        assertThat(denied.status()).isEqualTo(403);
        assertThat(broker.http()
                        .get(path + "?content=true&limit=1000&search=ann")
                        .body())
                .contains("Ann", "***")
                .doesNotContain("secret");
        for (String probe : List.of("search=secret", "id=secret-id")) {
            assertThat(broker.http().get(path + "?limit=1000&" + probe).json().getJsonArray("records"))
                    .isEmpty();
        }
    }

    @Test
    void repeatsUntilCanceledOnTheCommandLine() throws Exception {
        create("tick", Map.of(), Map.of());
        send("tick", "tick", "deliver-every=100", "schedule-id=clock");
        assertThat(read("tick", 3))
                .extracting(record -> Delivered.headers(record).get("scheduled-for"))
                .doesNotHaveDuplicates();
        assertThat(command("describe", "tick-later")).contains("clock", "every PT0.1S");

        assertThat(command("cancel", "tick-later", "--id", "clock")).contains("Canceled offset 0 of tick-later-0");

        awaitPending("tick", 0);
        assertThat(command("list")).containsPattern("tick-later +tick +0");
    }

    @Test
    void limitsOnlyRepeatingRecordsToTheBrokersCurrentRate() throws Exception {
        create("limited", Map.of(), Map.of());
        create("free", Map.of(), Map.of());
        setRepeatRate("1");
        try {
            send("limited", "tick", "deliver-every=100", "schedule-id=a");
            read("limited", 1);

            send("free", "once", "deliver-after=300");

            read("free", 1);
            assertThat(read("limited", 1)).hasSize(1);
        } finally {
            setRepeatRate("1000000");
        }
        read("limited", 2);
        send("limited", null, "schedule-id=a");
    }

    @Test
    void reportsNoLagForTheMarkerAfterTheLastDelivery() throws Exception {
        create("lag", Map.of(), Map.of());
        send("lag", "only");
        long next = read("lag", 1).get(0).offset() + 1;

        admin.alterConsumerGroupOffsets("readers", Map.of(new TopicPartition("lag", 0), new OffsetAndMetadata(next)))
                .all()
                .get();

        JsonObject partition = broker.http()
                .get("/admin/groups/readers/lag")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0);
        assertThat(partition.getLong("end_offset")).isEqualTo(next + 1);
        assertThat(partition.getLong("lag")).isZero();
    }

    @Test
    void producesListsAndCancelsOverHttp() throws Exception {
        create("web", Map.of(), Map.of());

        Answer produced = broker.http().postKafka("/topics/web", "json", """
                {"records": [{"value": 0, "deliver_after": "2h"}, {"value": 1, "deliver_after": 3600000, "schedule_id": "a"}]}""");

        assertThat(produced.json().getString("schedule_topic")).isEqualTo("web-later");
        awaitPending("web", 2);
        JsonObject first =
                broker.http().get("/admin/schedules/web-later?limit=1").json();
        JsonObject second = broker.http()
                .get("/admin/schedules/web-later?limit=1&cursor=" + first.getString("cursor"))
                .json();
        assertThat(first.getJsonArray("records").getJsonObject(0).getString("id"))
                .isEqualTo("a");
        assertThat(second.getJsonArray("records").getJsonObject(0).getLong("offset"))
                .isZero();
        assertThat(second.getString("cursor")).isNull();
        assertThat(broker.http().delete("/admin/schedules/web-later/0/0").status())
                .isEqualTo(200);
        assertThat(broker.http().delete("/admin/schedules/web-later/0/0").status())
                .isEqualTo(404);
        assertThat(broker.http().get("/admin/schedules/web").status()).isEqualTo(404);
        assertThat(broker.http()
                        .postKafka("/topics/other", "json", "{\"records\":[{\"value\":0,\"deliver_after\":1}]}")
                        .body())
                .contains("schedule.target=other");
    }

    @Test
    void rejectsRecordsThatCouldNotBeDelivered() throws Exception {
        create("strict", Map.of("cleanup.policy", "compact"), Map.of("schedule.max.delay.ms", "60000"));

        assertThat(rejection("strict", "k", "deliver-after=61s"))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("schedule.max.delay.ms=60000");
        assertThat(rejection("strict", "k", "deliver-at=1900000000")).hasMessageContaining("seconds");
        for (String name : List.of("deliver-in", "Deliver_In", " deliver.on")) {
            assertThat(rejection("strict", "k", name + "=1h"))
                    .isInstanceOf(InvalidRecordException.class)
                    .hasMessageContainingAll("'" + name + "' is not recognized", "deliver-after");
        }
        assertThat(rejection("strict", null)).hasMessageContaining("needs a key");
        String[] tooMany = Collections.nCopies((int) RecordReader.MAX_DECODED_HEADERS + 1, "=")
                .toArray(String[]::new);
        assertThat(rejection("strict", "k", tooMany)).hasMessageContaining("headers, and this broker's heap allows");
    }

    @Test
    @RequiresFeature("schemas")
    void appliesTheSchemaValidationOfTheTarget() throws Exception {
        create("typed", Map.of("confluent.value.schema.validation", "true"), Map.of());

        assertThat(rejection("typed", null))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("schema");
    }

    @Test
    void requiresPermissionToWriteToTheTarget() throws Exception {
        create("secret", Map.of(), Map.of());

        allow("secret", "User:ann", AclOperation.ALL);

        assertThat(rejection("secret", null)).isInstanceOf(TopicAuthorizationException.class);
        Answer denied = broker.http().postKafka("/topics/secret-later", "json", "{\"records\":[{\"value\":0}]}");
        assertThat(denied.status()).isEqualTo(403);
        assertThat(denied.body()).contains("write topic secret\"");
    }

    @ParameterizedTest
    @EnumSource(names = {"READ", "WRITE"})
    void requiresAccessToTheTargetToCreateAScheduleTopic(AclOperation only) throws Exception {
        String target = "only-" + only;
        createTopic(target, Map.of()).get();

        allow(target, "User:*", only);

        assertThat(String.valueOf(Await.completed(createTopic("capture", Map.of("schedule.target", target)))))
                .contains("TopicAuthorizationException", "READ and WRITE", target);
        Answer denied = broker.http()
                .post(
                        "/admin/topics",
                        "{\"topic_name\":\"capture\",\"configs\":{\"schedule.target\":\"" + target + "\"}}");
        assertThat(denied.status()).as(denied.body()).isEqualTo(403);
    }

    @Test
    void routesHttpRecordsOnlyToAScheduleTopicThatTheCallerMayWriteTo() throws Exception {
        create("shared", Map.of(), Map.of());
        createTopic("shared-other", Map.of("schedule.target", "shared")).get();
        allow("shared-other", "User:*", AclOperation.DESCRIBE);

        Answer produced = broker.http()
                .postKafka("/topics/shared", "json", "{\"records\":[{\"value\":0,\"deliver_after\":\"1h\"}]}");

        assertThat(produced.json().getString("schedule_topic")).isEqualTo("shared-later");
    }

    @Test
    @RequiresFeature("queues")
    void writesRejectedRecordsToADlqFromWhichTheyCanBeRedriven() throws Exception {
        create("small", Map.of("max.message.bytes", "500"), Map.of());
        String at = "deliver-at=" + (System.currentTimeMillis() + 200);

        send("small", "a", at);
        long tooLarge = send("small", "x".repeat(600), at);
        send("small", "b", at);

        assertThat(read("small", 2)).extracting(ConsumerRecord::value).containsExactly("a", "b");
        assertThat(Delivered.headers(read("small-later.dlq", 1).get(0)))
                .containsEntry("dlq.reason", "undeliverable")
                .containsEntry("__dlq.errors.offset", Long.toString(tooLarge));
        assertThat(broker.http().get("/admin/dead-letters").json().getJsonArray("topics").stream()
                        .map(JsonObject.class::cast))
                .filteredOn(dlq -> dlq.getString("topic").equals("small-later.dlq"))
                .extracting(dlq -> dlq.getLong("open"), dlq -> dlq.getBoolean("approximate"))
                .containsExactly(tuple(1L, false));
        assertThat(alter("small", "max.message.bytes", "5000")).isNull();
        Answer redrive = broker.http().post("/admin/dead-letters/small-later.dlq/redrive", "{\"all\":true}");
        assertThat(redrive.status() / 100).as(redrive.body()).isEqualTo(2);
        assertThat(read("small", 3).get(2).value()).hasSize(600);
        Await.until(
                "the DLQ has no unresolved records",
                () -> broker.http()
                                .get("/admin/dead-letters/small-later.dlq")
                                .json()
                                .getLong("open")
                        == 0);
    }

    @Test
    @RequiresFeature("queues")
    void reportsTheCountOfALargeDlqAsAnUpperBound() throws Exception {
        create("bulky", Map.of("max.message.bytes", "500"), Map.of());

        for (int count = 1; count <= 3; count++) {
            send("bulky", "x".repeat(600_000));
            read("bulky-later.dlq", count);
        }

        JsonObject dlq =
                broker.http().get("/admin/dead-letters/bulky-later.dlq").json();
        assertThat(dlq.getBoolean("approximate")).isTrue();
        assertThat(dlq.getLong("open")).isBetween(3L, 5L);
        assertThat(outputOf("dead-letter", "list", "--http", broker.http().uri().toString()))
                .containsPattern("bulky-later.dlq +<=[345]");
        Await.untilAsserted(
                "the alert is listed",
                () -> assertThat(broker.http().get("/admin/alerts").body())
                        .containsPattern("bulky-later.dlq has at most [345] unresolved records, of which at most"));
    }

    @Test
    void writesRecordsToTheDlqOnceTheTargetIsGone() throws Exception {
        create("gone", Map.of(), Map.of("schedule.delivery.timeout.ms", "100"));
        send("gone", "orphan", "deliver-every=100", "schedule-id=a");

        admin.deleteTopics(List.of("gone")).all().get();

        assertThat(Delivered.headers(read("gone-later.dlq", 1).get(0)).get("dlq.error"))
                .contains("'gone'", "does not exist");
        assertThat(rejection("gone", null)).hasMessageContaining("does not exist");
        send("gone", null, "schedule-id=a");
        awaitPending("gone", 0);
    }

    @Test
    void keepsPendingRecordsThroughRetentionCleaningAndARestart() throws Exception {
        create(
                "kept",
                Map.of(),
                Map.of("retention.ms", "1", "internal.segment.bytes", "2000", "min.cleanable.dirty.ratio", "0"));
        send("kept", "far", "deliver-after=1h");
        send("kept", "hourly", "deliver-after=0", "deliver-every=1h", "schedule-id=a");
        long replaced = send("kept", "replaced", "deliver-after=1h", "schedule-id=b");
        for (int index = 0; index < 30; index++) {
            send("kept", "x".repeat(900), "schedule-id=" + (index == 0 ? "b" : index));
        }
        awaitPending("kept", 2);
        TopicPartition partition = new TopicPartition("kept-later", 0);
        Await.until("delivered records are cleaned", () -> {
            // The cleaner may have run before the deliveries, and runs again only after a segment is rolled.
            send("kept", "", "schedule-cancel=" + replaced);
            return Delivered.readAll(broker.bootstrap(), "kept-later").stream()
                            .filter(record -> record.value().length() == 900)
                            .count()
                    < 10;
        });
        Object deletion = Await.completed(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(-1)))
                .all());
        String before = broker.http().get("/admin/schedules/kept-later").body();

        stop();
        start();

        assertThat(deletion).isInstanceOf(PolicyViolationException.class);
        awaitPending("kept", 2);
        assertThat(broker.http().get("/admin/schedules/kept-later").body()).isEqualTo(before);
        broker.http().delete("/admin/schedules/kept-later/0/0");
        broker.http().delete("/admin/schedules/kept-later?id=a");
        Await.until(
                "retention deletes the rest",
                () -> Delivered.readAll(broker.bootstrap(), "kept-later").isEmpty());
        assertThat(Delivered.readAll(broker.bootstrap(), "kept")).hasSize(31);
    }

    @Test
    void rejectsConfigsThatWouldLoseOrRedirectRecords() throws Exception {
        create("fixed", Map.of(), Map.of());

        for (String config : List.of(
                "cleanup.policy=compact",
                "table.enable=true",
                "remote.storage.enable=true",
                "message.timestamp.type=CreateTime",
                "schedule.target=other",
                "schedule.target=")) {
            String[] parts = config.split("=", -1);
            assertThat(String.valueOf(alter("fixed-later", parts[0], parts[1])))
                    .contains("InvalidConfigurationException", parts[0]);
        }
        assertThat(String.valueOf(alter("fixed", "schedule.target", "fixed-later")))
                .contains("cannot be set");
        assertThat(String.valueOf(Await.completed(createTopic("chain", Map.of("schedule.target", "fixed-later")))))
                .contains("itself a schedule topic");
        assertThat(String.valueOf(Await.completed(createTopic("typo", Map.of("schedule.target", "fixd")))))
                .contains("does not exist");
        assertThat(String.valueOf(alter("fixed", "schedule.target", ""))).doesNotContain("Exception");
        assertThat(Await.completed(admin.createPartitions(Map.of("fixed-later", NewPartitions.increaseTo(2)))
                        .all()))
                .isInstanceOf(PolicyViolationException.class);
    }

    @Test
    @RequiresFeature("views")
    void rejectsAViewOfAScheduleTopic() throws Exception {
        create("viewed", Map.of(), Map.of());

        assertThat(String.valueOf(Await.completed(createTopic("early", Map.of("view.of", "viewed-later")))))
                .contains("InvalidConfigurationException", "viewed-later is a schedule topic");
    }

    @Test
    void namesScheduleTopicsInDeletionPlans() throws Exception {
        create("planned", Map.of(), Map.of());

        Answer plan = broker.http().delete("/admin/topics/planned?dry_run=true");

        assertThat(plan.json().getJsonArray("schedule_topics")).containsExactly("planned-later");
        assertThat(plan.json().getJsonArray("dependents").encode()).contains("Schedule topic planned-later has");
        assertThat(deleteOnCommandLine("planned")).contains("planned-later: rejects new records", "planned-later.dlq");
        assertThat(deleteOnCommandLine("planned-later")).contains("planned-later: its pending records are deleted");
    }

    /** Creates a target, and a schedule topic whose name has the suffix "-later". */
    @Test
    void warnsIfKeysCanMissTheirTargetPartition() throws Exception {
        broker.http().createTopic("hashed", 2);
        String request = """
        {"topic_name":"hashed-later","partitions_count":%d,"configs":{"schedule.target":"hashed","schedule.partitioner":"%s"}}""";
        String path = "/admin/topics?dry_run=true";

        assertThat(broker.http().post(path, request.formatted(3, "auto")).body())
                .contains("has 3 partitions and its target has 2");
        assertThat(List.of(request.formatted(4, "auto"), request.formatted(3, "crc32")))
                .allSatisfy(
                        safe -> assertThat(broker.http().post(path, safe).json().fieldNames())
                                .contains("partitions")
                                .doesNotContain("warnings"));
        CapturedConsole console = new CapturedConsole("");
        console.runner()
                .run(("topic create hashed-later -p 1 -c schedule.target=hashed -b " + broker.bootstrap()).split(" "));
        assertThat(console.err()).contains("has 1 partition and its target has 2");
    }

    private void create(String target, Map<String, String> targetConfigs, Map<String, String> scheduleConfigs)
            throws Exception {
        Map<String, String> configs = new HashMap<>(scheduleConfigs);
        configs.put("schedule.target", target);
        createTopic(target, targetConfigs).get();
        createTopic(target + "-later", configs).get();
    }

    private void allow(String topic, String principal, AclOperation operation) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private KafkaFuture<Void> createTopic(String name, Map<String, String> configs) {
        return admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all();
    }

    private Object alter(String topic, String key, String value) throws InterruptedException {
        return alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value);
    }

    private void setRepeatRate(String bytesPerSecond) throws InterruptedException {
        assertThat(alter(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        "schedule.repeat.max.bytes.per.second",
                        bytesPerSecond))
                .isNull();
    }

    private Object alter(ConfigResource resource, String key, String value) throws InterruptedException {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        return Await.completed(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all());
    }

    private long send(String target, @Nullable String value, String... headers) throws Exception {
        return producer.send(Delivered.record(target + "-later", null, value, headers))
                .get()
                .offset();
    }

    private Throwable rejection(String target, @Nullable String key, String... headers) throws InterruptedException {
        return (Throwable) Await.completed(producer.send(Delivered.record(target + "-later", key, "value", headers)));
    }

    private List<ConsumerRecord<String, String>> read(String topic, int count) {
        return Await.until(
                topic + " has " + count + " records",
                Await.PATIENCE,
                () -> Delivered.readAll(broker.bootstrap(), topic),
                records -> records.size() >= count);
    }

    private void awaitPending(String target, long count) {
        Delivered.awaitPending(broker.http(), target + "-later", count, Await.PATIENCE);
    }

    private String command(String... arguments) throws Exception {
        Stream<String> all = Stream.of(
                        List.of("schedule"),
                        List.of(arguments),
                        List.of("--http", broker.http().uri().toString()))
                .flatMap(List::stream);
        return outputOf(all.toArray(String[]::new));
    }

    private String deleteOnCommandLine(String topic) throws Exception {
        return outputOf("topic", "delete", topic, "--yes", "--bootstrap-server", broker.bootstrap());
    }

    private static String outputOf(String... arguments) throws Exception {
        try (ChildProcess process = InProcessCommand.run(arguments)) {
            assertThat(process.awaitExit(Await.PATIENCE)).as(process.story()).isZero();
            return process.stdout() + process.stderr();
        }
    }
}
