package io.millrace.feature.views;

import static io.millrace.feature.views.ViewClient.EU;
import static io.millrace.feature.views.ViewClient.record;
import static io.millrace.feature.views.ViewClient.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Views on one broker in this process, through the Java client and HTTP. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class ViewsTest {
    private final HttpNode node;
    private final HttpProbe http;
    private final ViewClient client;

    ViewsTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(
                dir,
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "auto.create.topics.enable",
                "false");
        http = node.http();
        client = new ViewClient(node.bootstrap(), Map.of());
    }

    @AfterAll
    void stop() {
        client.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void returnsWhatFilteringTheTopicInTheConsumerWould(String codec) throws Exception {
        Random random = Seeds.random("ViewsTest " + codec, 0);
        client.createWithView(codec, "view.filter", EU);
        try (KafkaProducer<String, String> producer =
                client.producer(Map.of("compression.type", codec, "transactional.id", codec))) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 10; transaction++) {
                int percent = List.of(0, 3, 50, 100).get(random.nextInt(4));
                producer.beginTransaction();
                var sent = IntStream.range(0, 1 + random.nextInt(80))
                        .mapToObj(index -> record(
                                codec, 0, random.nextInt(100) < percent ? "eu" : "us", "v".repeat(random.nextInt(300))))
                        .map(producer::send)
                        .toList();
                producer.flush();
                assertThat(sent).allSatisfy(written -> written.get());
                if (random.nextInt(3) == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
            producer.beginTransaction(); // Its first record waits for the last marker, so the end offsets stay as they
            // are.
            producer.send(record(codec, 0, "us", "open")).get();

            for (String isolation : List.of("read_committed", "read_uncommitted")) {
                long from = random.nextInt(10);
                Map<String, Object> configs =
                        Map.of("isolation.level", isolation, "max.partition.fetch.bytes", 1 + random.nextInt(20_000));

                assertThat(client.read(codec + "-view", 0, from, configs).stream()
                                .map(ViewsTest::describe))
                        .containsExactlyElementsOf(client.read(codec, 0, from, configs).stream()
                                .filter(record ->
                                        record.headers().lastHeader("region").value()[0] == 'e')
                                .map(ViewsTest::describe)
                                .toList());
            }
        }
    }

    private static String describe(ConsumerRecord<String, String> record) {
        return record.offset() + " " + record.timestamp() + " " + record.leaderEpoch() + " " + record.key() + " "
                + record.value();
    }

    @Test
    void consumerOfAViewCountsAsAConnectionOfItsTopic() throws Exception {
        client.createWithView("quiet", "view.filter", EU);
        try (var consumer = Clients.consumer(node.bootstrap(), Map.of("auto.offset.reset", "latest"))) {
            consumer.assign(List.of(new TopicPartition("quiet-view", 0)));

            Await.untilAsserted("the consumer is counted", () -> {
                consumer.poll(Duration.ofMillis(50));
                assertThat(http.get("/admin/topics/quiet/activity").json().getInteger("connections"))
                        .isPositive();
            });
        }
    }

    @Test
    void whatTheViewLeavesOutAfterTheCommittedOffsetIsNotLag() throws Exception {
        client.createWithView("lag", "view.filter", EU);
        client.produce(
                List.of(record("lag", 0, "eu", "a"), record("lag", 0, "us", "b"), record("lag", 0, "us", "c")),
                Map.of());

        client.admin()
                .alterConsumerGroupOffsets("lag", Map.of(new TopicPartition("lag-view", 0), new OffsetAndMetadata(1)))
                .all()
                .get();

        Await.untilAsserted(
                "the lag is 0",
                () -> assertThat(http.get("/admin/groups/lag/lag").json().getLong("lag"))
                        .isZero());
        client.produce(List.of(record("lag", 0, "eu", "d")), Map.of());
        Await.untilAsserted(
                "the new record is lag",
                () -> assertThat(http.get("/admin/groups/lag/lag").json().getLong("lag"))
                        .isPositive());
    }

    @Test
    void aChangedFilterAppliesToRecordsThatWereSkippedBefore() throws Exception {
        client.createWithView("changed", "view.filter", EU);
        client.produce(List.of(record("changed", 0, "us", "a")), Map.of());
        assertThat(client.values("changed-view")).isEmpty();

        client.alter("changed-view", "view.filter", "value == 'a' && key == 'key'");

        assertThat(client.values("changed-view")).containsExactly("a");
    }

    @Test
    void masksItsOwnFieldsAndThoseOfItsTopic() throws Exception {
        client.createWithView("masked", "view.filter", "value.card == 1", "view.mask", "value.card, headers.region");
        client.produce(List.of(record("masked", 0, "eu", "{\"card\":1,\"mail\":\"m\",\"n\":2}")), Map.of());

        client.alter("masked", "masked.fields", "value.mail");

        assertThat(client.read("masked-view", 0, 0, Map.of())).singleElement().satisfies(record -> {
            assertThat(record.value()).isEqualTo("{\"card\":\"***\",\"mail\":\"***\",\"n\":2}");
            assertThat(record.headers().lastHeader("region").value()).asString().isEqualTo("***");
        });
        client.alter("masked-view", "view.mask.inherit", "false");
        assertThat(client.values("masked-view")).containsExactly("{\"card\":\"***\",\"mail\":\"m\",\"n\":2}");
    }

    @Test
    @RequiresFeature("schemas")
    void filtersAndMasksTheFieldsOfASchema() throws Exception {
        http.createTopic("avro", 1);
        int id = new RegistryProbe(http)
                .register("avro-value", RegistryProbe.record("total", "\"int\"", "card", "\"string\""));
        assertRejected(
                view("avro-view", "avro", "view.filter", "value.totl > 5"), "no field totl", "Did you mean total");
        assertRejected(view("avro-view", "avro", "view.mask", "value.crad"), "Did you mean card");
        String records = "[{\"value\":{\"total\":1,\"card\":\"a\"}},{\"value\":{\"total\":9,\"card\":\"b\"}}]";
        assertThat(http.postKafka(
                                "/topics/avro", "avro", "{\"value_schema_id\":" + id + ",\"records\":" + records + "}")
                        .status())
                .isEqualTo(200);

        client.create(
                view("avro-view", "avro", "view.filter", "value.total > 5"),
                view("avro-masked", "avro", "view.mask", "value.card"));

        assertThat(client.values("avro-view"))
                .containsExactly(client.values("avro").get(1));
        assertThat(client.values("avro-masked"))
                .containsExactly("{\"total\":1,\"card\":\"***\"}", "{\"total\":9,\"card\":\"***\"}");

        assertThat(http.send(
                                "PATCH",
                                "/admin/topics/avro/configs",
                                "application/json",
                                "{\"configs\":{\"masked.fields\":\"value.card\"}}")
                        .body())
                .contains("warnings", "as masked JSON");
        assertThat(client.values("avro-view")).containsExactly("{\"total\":9,\"card\":\"***\"}");
        awaitAlert("view_format_changed", "avro-view");
    }

    @Test
    @RequiresFeature("schemas")
    void aSchemaThatIsRegisteredLaterAppliesToRecordsThatWereSkippedBefore() throws Exception {
        String totalOfNine = "\22"; // In Avro.
        client.createWithView("late", "view.filter", "value.total > 5");
        client.alter("late", "value.schema.subject", "late");
        client.produce(List.of(record("late", 0, "eu", totalOfNine)), Map.of());
        assertThat(client.values("late-view")).isEmpty();

        RegistryProbe registry = new RegistryProbe(http);
        int id = registry.register("late", RegistryProbe.record("total", "\"int\""));
        assertThat(registry.get("/schemas/ids/" + id).status()).isEqualTo(200);

        assertThat(client.values("late-view")).containsExactly(totalOfNine);
    }

    @Test
    @RequiresFeature("queues")
    void aRejectedRecordThatNoLongerMatchesStaysInTheDlqWithoutItsContent() throws Exception {
        client.createWithView("jobs", "view.filter", EU);
        client.create(
                new NewTopic("dlq.jobs", 1, (short) 1).configs(Map.of("errors.deadletterqueue.group.enable", "true")));
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "jobs");
        client.alter(group, "share.auto.offset.reset", "earliest");
        client.alter(group, "errors.deadletterqueue.topic.name", "dlq.jobs");
        client.produce(
                Stream.of("a", "b", "c")
                        .map(value -> record("jobs", 0, "eu", value))
                        .toList(),
                Map.of());
        String consumer = "/consumers/jobs/instances/one";
        http.post("/consumers/jobs", "{\"type\":\"share\",\"name\":\"one\"}");
        http.post(consumer + "/subscription", "{\"topics\":[\"jobs-view\"]}");
        Await.until(
                "the records are delivered",
                () -> http.get(consumer + "/records?timeout=500").body().contains("\"offset\":2"));

        client.alter("jobs-view", "view.filter", "value == 'b'");
        http.post(consumer + "/acknowledgements", """
                {"acknowledgements":[{"topic":"jobs-view","partition":0,"offset":0,"last_offset":2,"type":"reject"}]}""");

        Await.untilAsserted(
                "each record is in the DLQ",
                () -> assertThat(client.values("dlq.jobs")).containsExactly(null, "b", null));
        JsonObject redrive =
                http.post("/admin/dead-letters/dlq.jobs/redrive", """
                {"records":[{"partition":0,"offset":0},{"partition":0,"offset":1}]}""").json();
        assertThat(redrive.getInteger("redriven")).isOne();
        assertThat(redrive.getJsonArray("failures").encode()).contains("no longer returns offset 0");
    }

    @Test
    @RequiresFeature("search")
    void isListedAndSearchedOverHttp() throws Exception {
        client.createWithView("web", "view.filter", EU);
        client.produce(
                List.of(
                        record("web", 0, "us", "hidden"),
                        record("web", 0, "eu", "shown"),
                        record("web", 0, "us", "hidden")),
                Map.of());

        assertThat(http.get("/topics/web-view/search").body()).contains("shown").doesNotContain("hidden");
        assertThat(http.get("/topics/web-view/search?order=newest").body())
                .contains("shown")
                .doesNotContain("hidden");
        assertThat(http.get("/topics/web-view/partitions/0/records/0").body()).doesNotContain("hidden");
        assertThat(http.get("/topics").body()).contains("web-view");
        assertThat(http.get("/admin/topics/web-view").json().getString("view_of"))
                .isEqualTo("web");
        assertThat(http.get("/admin/topics/web-view/replicas").body()).contains("\"high_watermark\":3");
        assertThat(http.get("/admin/topics/web-view/partitions/0/keys").body()).contains("read-only view");
        assertThat(http.post("/admin/topics/web-view/empty", "").body()).contains("read-only view");
        assertThat(http.delete("/admin/topics/web?dry_run=true").json().getJsonArray("views"))
                .containsExactly("web-view");
    }

    @Test
    void gainsPartitionsWithItsTopicAndIsDeletedWithIt() throws Exception {
        client.createWithView("life", "view.filter", EU);
        client.admin()
                .createPartitions(Map.of("life", NewPartitions.increaseTo(2)))
                .all()
                .get();
        client.produce(List.of(record("life", 1, "eu", "a")), Map.of());
        assertThat(client.read("life-view", 1, 0, Map.of())).hasSize(1);

        client.admin().deleteTopics(List.of("life")).all().get();

        assertRejected(view("life-view", "life"), "'life' does not exist");
        client.create(new NewTopic("life", 1, (short) 1));
        assertThat(client.admin().listTopics().names().get()).contains("life").doesNotContain("life-view");
    }

    @Test
    void rejectsInvalidDefinitions() throws Exception {
        client.createWithView("bad");
        client.produce(List.of(record("bad", 0, "eu", "{\"total\":1}")), Map.of());

        assertRejected(view("v", "bad-view"), "itself a view");
        assertRejected(view("v", "bad", "view.filter", "region == 'eu'"), "column 1", "region");
        assertRejected(view("v", "bad", "view.filter", "value.totl > 1"), "Did you mean value.total");
        assertRejected(view("v", "bad", "view.filter", "headers.regoin == 'eu'"), "Did you mean headers.region");
        assertRejected(
                view("v", "bad", "view.filter", "!has(headers.regoin) || headers.regoin != 'us'"),
                "Did you mean headers.region");
        assertRejected(view("v", "bad", "view.filter", "!has(value.totla)"), "Did you mean value.total");
        client.create(
                view("absent", "bad", "view.filter", "!has(value.rare) && !('totals' in value) && !has(value.total)"));
        assertRejected(view("v", "bad", "view.mask", "card"), "view.mask");
        assertRejected(view("v", "bad", "view.mask", "value.totla"), "view.mask", "Did you mean total");
        assertRejected(view("v", "bad", "view.mask", "headers.regoin"), "Did you mean region");
        assertRejected(view("v", "bad", "view.filter", "headers.internal != true"), "view.filter", "!has(");
        assertThatThrownBy(() -> client.alter("bad-view", "view.mask", "value.card"))
                .hasMessageContaining("no field value.card");
        assertThatThrownBy(() -> client.alter("bad", "masked.fields", "value.totla"))
                .hasMessageContaining("no field value.totla")
                .hasMessageNotContaining("total");
        client.alter("bad", "masked.fields", "value.TOTAL, value.rare?, headers.token, key");
        assertRejected(view("v", "bad", "table.enable", "true"), "table.enable", "stores no records");
        assertRejected(new NewTopic("v", 7, (short) 1).configs(Map.of("view.of", "bad")), "1 partition");
        assertRejected(new NewTopic("v", 1, (short) 1).configs(Map.of("view.filter", EU)), "not a view");
        assertThatThrownBy(() -> client.alter("bad", "view.of", "other")).hasMessageContaining("not a view");
        assertThatThrownBy(() -> client.alter("bad-view", "view.of", "other"))
                .hasMessageContaining("cannot be changed");
        assertThatThrownBy(() -> client.alter("bad-view", "view.filter", "1 +")).hasMessageContaining("view.filter");
        client.create(view("v", "bad", "view.filter", "has(value.rare) && value.rare > 1"));
    }

    @Test
    void acceptsADescribedStorageConfigThatIsWrittenBackToAView() throws Exception {
        client.createWithView("edited");
        Map<String, String> before = describedConfigs("edited-view");

        client.alter("edited-view", "retention.ms", before.getOrDefault("retention.ms", ""));

        assertThat(describedConfigs("edited-view")).isEqualTo(before);
        assertThatThrownBy(() -> client.alter("edited-view", "retention.ms", "5"))
                .hasMessageContaining("stores no records");
    }

    @Test
    void acceptsEveryDescribedConfigOfTopicOrViewForNewOne() throws Exception {
        client.createWithView("described");
        client.alter("described", "retention.ms", "123456789");

        for (String name : List.of("described", "described-view")) {
            client.create(new NewTopic(name + "-copy", 1, (short) 1).configs(describedConfigs(name)));

            assertThat(describedConfigs(name + "-copy")).isEqualTo(describedConfigs(name));
        }
    }

    private Map<String, String> describedConfigs(String name) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        return client.admin().describeConfigs(List.of(topic)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private void assertRejected(NewTopic topic, String... facts) {
        assertThatThrownBy(() -> client.create(topic)).hasMessageContainingAll(facts);
    }

    @Test
    void hasNoProducersOfItsOwn() throws Exception {
        client.createWithView("written");
        client.produce(List.of(record("written", 0, "eu", "a")), Map.of());
        TopicPartition topic = new TopicPartition("written", 0);
        TopicPartition view = new TopicPartition("written-view", 0);

        var producers = client.admin().describeProducers(List.of(topic, view));

        assertThat(producers.partitionResult(topic).get().activeProducers()).hasSize(1);
        assertThat(producers.partitionResult(view).get().activeProducers()).isEmpty();
    }

    @Test
    void rejectsWritesAndLeavesTheTopicAloneWhenItIsDeleted() throws Exception {
        client.createWithView("ro");
        client.produce(List.of(record("ro", 0, "eu", "a")), Map.of());
        TopicPartition partition = new TopicPartition("ro-view", 0);
        Admin admin = client.admin();

        assertThatThrownBy(() -> client.produce(List.of(record("ro-view", 0, "eu", "b")), Map.of()))
                .hasMessageContaining("read-only view of topic ro");
        assertThatThrownBy(() -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidTopicException.class);
        assertThatThrownBy(() -> admin.createPartitions(Map.of("ro-view", NewPartitions.increaseTo(2)))
                        .all()
                        .get())
                .hasMessageContaining("read-only view");
        assertThatThrownBy(() -> admin.alterPartitionReassignments(
                                Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .all()
                        .get())
                .hasMessageContaining("read-only view");
        admin.deleteTopics(List.of("ro-view")).all().get();
        assertThat(client.values("ro")).containsExactly("a");
    }

    @Test
    void raisesAnAlertIfTheFilterFailsOnOneRecord() throws Exception {
        client.createWithView("alert", "view.filter", "value.missing == 1");
        client.produce(
                List.of(
                        record("alert", 0, "eu", "{}"),
                        record("alert", 0, "eu", "{\"missing\":2}"),
                        record("alert", 0, "eu", null)),
                Map.of());

        assertThat(client.values("alert-view")).isEmpty();

        Await.untilAsserted(
                "the alert is raised",
                () -> assertThat(http.get("/admin/alerts").body()).contains("view_filter_failing", "value.missing"));
        assertThat(http.get("/metrics").body())
                .containsPattern("millrace_view_records_total\\{(?=.*alert-view)(?=.*failed).*} 1\\b");
    }

    @Test
    void rejectsAFilterThatFailsOnEveryRecord() throws Exception {
        client.createWithView("failing");
        client.produce(List.of(record("failing", 0, "eu", "{\"total\":5}")), Map.of());

        for (String filter : List.of("value.total.startsWith('5')", "int(value_text) > 1", "headers.tenant == 'a'")) {
            assertThatThrownBy(() -> client.alter("failing-view", "view.filter", filter))
                    .hasMessageContaining("fails on every record");
        }

        assertRejected(view("failing-too", "failing", "view.filter", "int(value_text) > 1"), "fails on every record");
        assertThat(client.values("failing-view")).hasSize(1);
    }

    @Test
    void namesTheSkippedRecordsAfterTheFilterIsCorrected() throws Exception {
        client.createWithView("skipped", "view.filter", "int(value_text) > 1");
        client.produce(
                List.of(
                        record("skipped", 0, "eu", "2"),
                        record("skipped", 0, "eu", "a"),
                        record("skipped", 0, "eu", "b")),
                Map.of());
        assertThat(client.values("skipped-view")).containsExactly("2");

        client.alter("skipped-view", "view.filter", EU);

        awaitAlert("skipped-view left out 2 records", "offsets 1 to 2 of partition 0", "has been changed");
    }

    private void awaitAlert(String... facts) {
        Await.untilAsserted(
                "the alert is raised",
                () -> assertThat(http.get("/admin/alerts").body()).contains(facts));
    }

    @Test
    void reportsMisspelledMaskThatCouldNotBeCheckedAtCreation() throws Exception {
        client.createWithView("typo", "view.mask", "value.crad");
        client.produce(List.of(record("typo", 0, "eu", "{\"card\":1}")), Map.of());

        client.values("typo-view");

        awaitAlert("view_mask_unmatched", "value.crad");
    }

    @Test
    void reportsMisspelledMaskOfTopicThatWasEmpty() throws Exception {
        assertThat(http.post("/admin/topics", """
        {"topic_name":"early","configs":{"masked.fields":"value.ibna, value.rare?"}}""").body())
                .contains("could not be checked against a record that has value.ibna.");
        client.produce(List.of(record("early", 0, "eu", "{\"iban\":1}")), Map.of());

        awaitAlert("topic_mask_unmatched", "value.ibna");

        assertThat(http.send("PATCH", "/admin/topics/early/configs", "application/json", """
        {"configs":{"masked.fields":"value.iban"}}""")
                        .body())
                .contains("changes")
                .doesNotContain("warnings");
        Await.untilAsserted(
                "the alert is resolved",
                () -> assertThat(http.get("/admin/alerts")
                                .json()
                                .getJsonArray("alerts")
                                .encode())
                        .doesNotContain("value.ibna"));
    }

    @Test
    void aFilterOnACompactedTopicNeedsAChoiceAboutTombstones() throws Exception {
        client.create(new NewTopic("keyed", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        client.create(ViewClient.view("keyed-view", "keyed"));

        assertThatThrownBy(() -> client.create(ViewClient.view("keyed-eu", "keyed", "view.filter", ViewClient.EU)))
                .hasMessageContaining("needs view.tombstones.enable");
        assertThatThrownBy(() -> client.alter("keyed-view", "view.filter", ViewClient.EU))
                .hasMessageContaining("needs view.tombstones.enable");

        client.alter("keyed-view", "view.tombstones.enable", "false");
        client.alter("keyed-view", "view.filter", ViewClient.EU);
    }

    @Test
    void warnsAboutTheTombstonesOfATopicThatIsCompactedLater() throws Exception {
        client.createWithView("table", "view.filter", "value.n > 0");
        client.alter("table", "cleanup.policy", "compact");
        client.alter("table-view", "view.filter", "value.n > 1");

        client.produce(List.of(record("table", 0, "eu", null)), Map.of());

        assertThat(client.values("table-view")).isEmpty();
        awaitAlert("view_drops_tombstones", "table-view");
    }

    @Test
    void revealsNoOtherKeyIfTheFilterReadsOnlyTheKey() throws Exception {
        client.createWithView("keys", "view.filter", "key == 'mine'", "view.tombstones.enable", "true");

        client.produce(
                List.of(
                        record("keys", 0, "eu", "a"),
                        record("keys", 0, "eu", null),
                        new ProducerRecord<>("keys", "mine", null)),
                Map.of());

        assertThat(client.read("keys-view", 0, 0, Map.of()))
                .extracting(ConsumerRecord::key)
                .containsExactly("mine");
    }

    @Test
    void anOffsetIsOutOfRangeOnlyIfAMatchAfterItWasDeleted() throws Exception {
        Map<String, Object> noReset = Map.of("auto.offset.reset", "none");
        client.createWithView("sparse", "view.filter", EU);
        client.produce(List.of(record("sparse", 0, "eu", "a"), record("sparse", 0, "us", "b")), Map.of());
        assertThat(client.values("sparse-view")).containsExactly("a");
        client.produce(List.of(record("sparse", 0, "us", "c"), record("sparse", 0, "eu", "d")), Map.of());

        client.alter("sparse", "retention.ms", "86400000");
        client.deleteBefore("sparse", 3);

        assertThat(client.read("sparse-view", 0, 1, noReset))
                .extracting(ConsumerRecord::value)
                .containsExactly("d");
        assertThatThrownBy(() -> client.read("sparse-view", 0, 0, noReset))
                .isInstanceOf(OffsetOutOfRangeException.class);
        assertThat(http.get("/metrics").body())
                .containsPattern("millrace_view_expired_offsets_total\\{.*sparse-view.*} 1\\b");
    }

    @Test
    void aGroupLosesNothingWhenOnlyAGapIsDeleted() throws Exception {
        client.createWithView("holes", "view.filter", EU);
        client.produce(List.of(record("holes", 0, "eu", "a")), Map.of());
        client.produce(List.of(record("holes", 0, "us", "b"), record("holes", 0, "us", "c")), Map.of());
        for (int offset = 0; offset <= 1; offset++) {
            client.admin()
                    .alterConsumerGroupOffsets(
                            "holes-at-" + offset,
                            Map.of(new TopicPartition("holes-view", 0), new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
        assertThat(client.read("holes-view", 0, 1, Map.of())).isEmpty();

        client.deleteBefore("holes", 3);

        Await.untilAsserted("only the group before the match has lost records", () -> {
            assertThat(http.get("/admin/groups/holes-at-0/watch").body()).contains("has lost");
            assertThat(http.get("/admin/groups/holes-at-1/watch").body())
                    .contains("has no lag")
                    .doesNotContain("has lost");
        });
    }
}
