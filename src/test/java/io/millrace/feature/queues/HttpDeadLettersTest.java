package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.CommandRunner;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dead letters of a share group are seen, taken back and discarded over HTTP. */
@Tag("slow")
class HttpDeadLettersTest {
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        node = HttpNode.start(
                home.resolve("data"),
                "share.coordinator.state.topic.num.partitions",
                "3",
                "log.cleaner.backoff.ms",
                "100");
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Records v0, v1, … of a topic of the group's name, all rejected by its only consumer. */
    private static void reject(String group, int count) throws Exception {
        createLetters(group);
        rejectWithoutLetters(group, count);
        Await.until(
                "all are dead letters",
                ClientSession.PATIENCE,
                () -> letters(group, "").size() == count);
    }

    private static void set(String group, String key, String value) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, group),
                            List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    private static void subscribe(String group) {
        post("/consumers/" + group, "{\"type\":\"share\",\"name\":\"c\",\"format\":\"text\"}");
        post("/consumers/" + group + "/instances/c/subscription", "{\"topics\":[\"" + group + "\"]}");
    }

    private static void createLetters(String group) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic("dlq." + group, 1, (short) 1)
                            .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                    .all()
                    .get();
        }
    }

    private static void rejectWithoutLetters(String group, int count) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            List<AlterConfigOp> settings = List.of(
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET),
                    new AlterConfigOp(
                            new ConfigEntry("errors.deadletterqueue.topic.name", "dlq." + group),
                            AlterConfigOp.OpType.SET));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), settings))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic(group, 1, (short) 1))).all().get();
            for (int i = 0; i < count; i++) {
                ProducerRecord<String, String> record = new ProducerRecord<>(group, "k" + i, "v" + i);
                record.headers().add("n", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
                producer.send(record).get();
            }
        }
        subscribe(group);
        for (JsonObject record : poll(group, count)) {
            acknowledge(
                    group, record.getLong("offset"), "reject\",\"reason\":\"reason " + record.getLong("offset") % 2);
        }
    }

    private static Answer post(String path, String body) {
        Answer answer = http.post(path, body);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
        return answer;
    }

    private static void acknowledge(String group, long offset, String type) {
        post(
                "/consumers/" + group + "/instances/c/acknowledgements",
                "{\"acknowledgements\":[{\"topic\":\"%s\",\"partition\":0,\"offset\":%s,\"type\":\"%s\"}]}"
                        .formatted(group, offset, type));
    }

    private static List<JsonObject> poll(String group, int count) {
        List<JsonObject> records = new ArrayList<>();
        Await.until(count + " records", ClientSession.PATIENCE, () -> {
            http.get("/consumers/" + group + "/instances/c/records")
                    .array()
                    .forEach(record -> records.add((JsonObject) record));
            return records.size() >= count;
        });
        return records;
    }

    private static List<JsonObject> letters(String group, String query) {
        JsonArray letters = http.get("/admin/dead-letters/dlq." + group + "/records" + query)
                .json()
                .getJsonArray("records");
        return letters.stream().map(JsonObject.class::cast).toList();
    }

    private static List<ConsumerRecord<String, String>> read(String topic, long from, int count) {
        try (KafkaConsumer<String, String> reader = Clients.consumer(node.bootstrap(), Map.of())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            reader.assign(List.of(partition));
            reader.seek(partition, from);
            return ClientSession.poll(reader, count);
        }
    }

    @Test
    void copiesIntoARecreatedTopicOnlyOnRequest() throws Exception {
        reject("recreated", 1);
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.deleteTopics(List.of("recreated")).all().get();
            admin.createTopics(List.of(new NewTopic("recreated", 1, (short) 1)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("recreated", "unrelated")).get();
        }

        String redrive = "/admin/dead-letters/dlq.recreated/redrive";
        String records = "{\"records\":[{\"partition\":0,\"offset\":0}]";
        assertThat(node.http().post(redrive, records + "}").body()).contains("from a deleted topic");
        post(redrive, records + ",\"to\":\"source\"}");

        assertThat(read("recreated", 0, 2)).extracting(ConsumerRecord::value).containsExactly("unrelated", "v0");
    }

    @Test
    void aLetterGoesBackToItsGroupInItsPlace() throws Exception {
        reject("mended", 3);
        String redrive = "/admin/dead-letters/dlq.mended/redrive";
        String one = "{\"records\":[{\"partition\":0,\"offset\":1}]}";

        JsonObject letter = letters("mended", "").get(1);
        JsonObject plan = post(redrive + "?dry_run=true", one).json();
        JsonObject done = post(redrive, one).json();
        JsonObject record = poll("mended", 1).get(0);
        Answer again = http.post(redrive, one);
        acknowledge("mended", record.getLong("offset"), "reject");
        Await.until(
                "it is a letter again",
                ClientSession.PATIENCE,
                () -> letters("mended", "").size() == 3);

        assertThat(letter.getString("error")).isEqualTo("reason 1");
        assertThat(letter.getJsonObject("value").getString("text")).isEqualTo("v1");
        assertThat(plan.getJsonArray("in_place"))
                .containsExactly(new JsonObject()
                        .put("group", "mended")
                        .put("records", 1)
                        .put("records", 1));
        assertThat(done.getLong("redriven")).isEqualTo(1);
        assertThat(record.getString("value")).isEqualTo("v1");
        assertThat(record.getLong("offset")).isEqualTo(1);
        assertThat(record.getInteger("delivery_count")).isEqualTo(1);
        assertThat(again.status()).isEqualTo(409);
        assertThat(letters("mended", "").get(2).getInteger("redrives")).isEqualTo(1);
        assertThat(letters("mended", "?state=all"))
                .extracting(each -> each.getString("state"))
                .containsExactly("open", "redriven", "open", "open");
    }

    @Test
    void lettersThatAFilterWantsAreCopiedWithEverythingInThem() throws Exception {
        reject("copied", 4);
        post("/admin/topics", "{\"topic_name\":\"later\"}");
        String redrive = "/admin/dead-letters/dlq.copied/redrive";

        post(
                redrive,
                "{\"filter\":\"headers['dlq.error'] == 'reason 1'\",\"to\":\"topic\",\"topic\":\"later\",\"rate\":1000}");
        Await.until(
                "it is done",
                ClientSession.PATIENCE,
                () -> http.get(redrive).json().getString("state").equals("done"));

        List<ConsumerRecord<String, String>> copies = read("later", 0, 2);
        assertThat(copies).extracting(ConsumerRecord::key).containsExactly("k1", "k3");
        assertThat(copies).extracting(ConsumerRecord::value).containsExactly("v1", "v3");
        assertThat(copies.get(1).headers()).singleElement().satisfies(header -> {
            assertThat(header.key()).isEqualTo("n");
            assertThat(header.value()).isEqualTo(new byte[] {'3'});
        });
        assertThat(http.get(redrive).json().getLong("redriven")).isEqualTo(2);
        assertThat(letters("copied", ""))
                .extracting(letter -> letter.getLong("offset"))
                .containsExactly(0L, 2L);
    }

    @Test
    @RequiresFeature("schemas")
    void lettersAreSeenAndChosenAsTheirSchemaDescribesThem() throws Exception {
        reject("avro", 0);
        String schema = "{\"type\":\"record\",\"name\":\"Sale\",\"fields\":[{\"name\":\"who\",\"type\":\"string\"}]}";
        String records = "{\"records\":[{\"value\":{\"who\":\"Ann\"}},{\"value\":{\"who\":\"Bob\"}}]}";
        http.postKafka(
                "/topics/avro",
                "avro",
                new JsonObject(records).put("value_schema", schema).encode());
        for (JsonObject record : poll("avro", 2)) {
            acknowledge("avro", record.getLong("offset"), "reject");
        }
        Await.until(
                "both are dead letters",
                ClientSession.PATIENCE,
                () -> letters("avro", "").size() == 2);
        String filter = "value.who == 'Bob'";

        List<JsonObject> found = letters("avro", "?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8));
        JsonObject plan = post(
                        "/admin/dead-letters/dlq.avro/redrive?dry_run=true",
                        new JsonObject().put("filter", filter).encode())
                .json();

        assertThat(found).singleElement().satisfies(letter -> {
            JsonObject value = letter.getJsonObject("value");
            assertThat(value.getString("text")).isEqualTo("{\"who\":\"Bob\"}");
            assertThat(value.getJsonObject("schema").getString("name")).isEqualTo("Sale");
        });
        assertThat(plan.getLong("records")).isEqualTo(1);
    }

    /** A program in any language that meets a record it cannot work on, in a group that commits positions. */
    @Test
    void anybodyGivesUpARecordForAGroupThatCommits() throws Exception {
        reject("nack", 1);
        for (int i = 1; i < 4; i++) {
            http.postKafka("/topics/nack", "text", "{\"records\":[{\"value\":\"v" + i + "\"}]}");
        }
        post("/admin/groups/plain/reset", "{\"topic\":\"nack\",\"to\":\"offset\",\"offset\":1}");
        String path = "/admin/groups/plain/dead-letters";
        String body =
                "{\"topic\":\"nack\",\"partition\":0,\"offsets\":[1,2,9],\"error\":\"no such field\",\"advance\":true}";

        Answer unset = http.post(path, body);
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "plain"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.nack"),
                                    AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        JsonObject plan = post(path + "?dry_run=true", body).json();
        JsonObject done = post(path, body).json();
        post("/admin/dead-letters/dlq.nack/redrive", "{\"records\":[{\"partition\":0,\"offset\":1}]}");

        assertThat(unset.body()).contains("errors.deadletterqueue.topic.name");
        assertThat(plan.put("dry_run", false)).isEqualTo(done);
        assertThat(done.getInteger("records")).isEqualTo(2);
        assertThat(done.getJsonArray("missing")).containsExactly(9);
        assertThat(done.getJsonObject("committed"))
                .isEqualTo(new JsonObject().put("before", 1).put("after", 3));
        assertThat(letters("nack", "").get(1).getString("error")).isEqualTo("no such field");
        assertThat(read("nack", 4, 1)).extracting(ConsumerRecord::value).containsExactly("v1");
        assertThat(command("group", "dead-letter", "plain", "nack:0", "3")).contains("1 record to dlq.nack", "3 -> 4");
        assertThat(http.post(
                                "/admin/groups/nack/dead-letters",
                                new JsonObject(body).put("advance", false).encode())
                        .body())
                .contains("is a share group");
    }

    @Test
    void aDryRunDoesNotCancelARedrive() throws Exception {
        reject("paced", 30);
        String redrive = "/admin/dead-letters/dlq.paced/redrive";
        post(redrive, "{\"all\":true,\"rate\":1}");

        JsonObject plan = http.delete(redrive + "?dry_run=true").json();

        assertThat(plan.getMap()).containsEntry("dry_run", true).containsEntry("rate", 1);
        assertThat(http.get(redrive).json().getString("state")).isEqualTo("running");
        assertThat(http.delete(redrive).json().getString("state")).isEqualTo("cancelled");
    }

    @Test
    void aCancelledRedriveDoesNotContinueAsPartOfTheNextOne() throws Exception {
        reject("replaced", 6);
        post("/admin/topics", "{\"topic_name\":\"odd\"}");
        String redrive = "/admin/dead-letters/dlq.replaced/redrive";
        String second =
                "{\"filter\":\"headers['dlq.error'] == 'reason 1'\",\"to\":\"topic\",\"topic\":\"odd\",\"rate\":1}";
        post(redrive + "?dry_run=true", second); // Compiling the first filter takes longer than a pause of the task.
        post(redrive, "{\"all\":true,\"to\":\"source\",\"rate\":1}");
        Await.until(
                "the first record is redriven", () -> http.get(redrive).json().getLong("redriven") > 0);

        assertThat(http.delete(redrive).json().getString("state")).isEqualTo("cancelled");
        post(redrive, second);
        Await.until(
                "the second redrive is done",
                ClientSession.PATIENCE,
                () -> http.get(redrive).json().getString("state").equals("done"));

        assertThat(read("odd", 0, http.get(redrive).json().getInteger("redriven")))
                .extracting(ConsumerRecord::value)
                .doesNotHaveDuplicates()
                .isSubsetOf("v1", "v3", "v5")
                .contains("v5");
    }

    @Test
    void advancesACommittedOffsetThatIsBelowTheLogStartOffset() throws Exception {
        createLetters("trimmed");
        post("/admin/topics", "{\"topic_name\":\"trimmed\",\"partitions_count\":1}");
        http.postKafka(
                "/topics/trimmed", "text", "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"},{\"value\":\"c\"}]}");
        post("/admin/groups/trimmed/reset", "{\"topic\":\"trimmed\",\"to\":\"offset\",\"offset\":0}");
        set("trimmed", "errors.deadletterqueue.topic.name", "dlq.trimmed");
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }

        JsonObject result = post(
                        "/admin/groups/trimmed/dead-letters",
                        "{\"topic\":\"trimmed\",\"partition\":0,\"offsets\":[1],\"advance\":true}")
                .json();

        assertThat(result.getJsonObject("committed").getMap())
                .containsEntry("before", 0)
                .containsEntry("after", 2);
    }

    private static String command(String... args) {
        CapturedConsole captured = new CapturedConsole("");
        CommandRunner runner = captured.runner();
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--http", http.uri().getAuthority()));
        int exitCode = runner.run(all.toArray(String[]::new));
        assertThat(exitCode).as(captured.err()).isZero();
        return captured.out() + captured.err();
    }

    @Test
    void commandsShowTheirPlanFirst() throws Exception {
        reject("cli", 3);

        assertThat(command("dead-letter", "list")).containsPattern("dlq.cli +3 +cli");
        assertThat(command("dead-letter", "show", "dlq.cli"))
                .contains("0:2  group cli, cli-0 at offset 2", "reason 0", "k2 = v2");
        assertThat(new JsonObject(command("dead-letter", "show", "dlq.cli", "--json")).getJsonArray("records"))
                .hasSize(3);
        assertThat(new JsonObject(command("dead-letter", "discard", "dlq.cli", "--all", "--json")).getMap())
                .containsEntry("dry_run", true)
                .containsEntry("records", 3);
        assertThat(command("dead-letter", "redrive", "dlq.cli", "0:0")).contains("group cli, in place", "--execute");
        assertThat(letters("cli", "")).hasSize(3);
        assertThat(command("dead-letter", "redrive", "dlq.cli", "0:0", "--execute"))
                .contains("Redrove 1 record");
        assertThat(command("dead-letter", "discard", "dlq.cli", "--all"))
                .contains("2 records would be discarded", "--execute --before 0:3 ");
        assertThat(command("dead-letter", "redrive", "dlq.cli", "--all")).contains("--execute --before 0:3 ");
        assertThat(command("dead-letter", "discard", "dlq.cli", "--all", "--execute", "--before", "0:2"))
                .contains("Discarded 1 record");
        assertThat(command("dead-letter", "discard", "dlq.cli", "--all", "--execute"))
                .contains("Discarded 1 record");
        assertThat(letters("cli", "")).isEmpty();
        for (String change : List.of("redrive", "discard")) {
            assertThat(command("dead-letter", change, "dlq.cli", "--all", "--execute"))
                    .contains("no unresolved records in dlq.cli");
        }
        assertThat(command("dead-letter", "cancel", "dlq.cli")).contains("No redrive has been started");
    }

    /** What holds for a record is what is set when it is given up, not when it was delivered. */
    @Test
    void settingsHoldForRecordsThatConsumersHave() throws Exception {
        createLetters("late");
        post("/admin/topics", "{\"topic_name\":\"late\"}");
        set("late", "share.auto.offset.reset", "earliest");
        http.postKafka("/topics/late", "text", "{\"records\":[{\"value\":\"v\"}]}");
        subscribe("late");
        long offset = poll("late", 1).get(0).getLong("offset");

        set("late", "errors.deadletterqueue.topic.name", "dlq.late");
        acknowledge("late", offset, "reject");

        Await.until(
                "its letter is there",
                ClientSession.PATIENCE,
                () -> letters("late", "").size() == 1);
    }

    /** Three records at once that fail are an outage here, and no dead letters. */
    @Test
    void aFloodIsBrakedAndAnAlertSaysSo() throws Exception {
        createLetters("flood");
        set("flood", "share.deadletter.max.per.minute", "1");

        rejectWithoutLetters("flood", 3);

        Await.until(
                "an alert says that something is down",
                ClientSession.PATIENCE,
                () -> http.get("/admin/alerts")
                        .body()
                        .contains("Group flood is sending more than 1 record per minute"));
        Await.until(
                "one is a letter",
                ClientSession.PATIENCE,
                () -> letters("flood", "").size() == 1);
        JsonObject partition = http.get("/admin/groups/flood/shares")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0);
        assertThat(partition.getInteger("in_backoff")).isEqualTo(2);
        assertThat(partition.getInteger("lag")).isEqualTo(2);
    }

    @Test
    void lettersWaitForTheirTopicAndAnAlertSaysSo() throws Exception {
        rejectWithoutLetters("waits", 2);

        Await.until(
                "an alert says what is missing",
                ClientSession.PATIENCE,
                () -> http.get("/admin/alerts").body().contains("dlq.waits of group waits does not exist"));
        JsonObject partition = http.get("/admin/groups/waits/shares")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0);
        createLetters("waits");

        assertThat(partition.getInteger("awaiting_dead_letter")).isEqualTo(2);
        assertThat(partition.getInteger("start_offset")).isZero();
        Await.until(
                "nothing is lost",
                ClientSession.PATIENCE,
                () -> letters("waits", "").size() == 2);
        Await.until(
                "the alert is over",
                ClientSession.PATIENCE,
                () -> !http.get("/admin/alerts").body().contains("dlq.waits"));
    }

    @Test
    void discardedLettersAreSettled() throws Exception {
        reject("gone", 3);
        String topic = "/admin/dead-letters/dlq.gone";

        JsonObject described = http.get(topic).json();
        JsonObject plan = post(topic + "/discard?dry_run=true", "{\"all\":true,\"max\":2}")
                .json();
        post(topic + "/discard", "{\"all\":true,\"max\":2}");

        assertThat(described.getLong("open")).isEqualTo(3);
        assertThat(described.getJsonArray("groups")).containsExactly("gone");
        assertThat(described.getJsonArray("reasons")).hasSize(2);
        assertThat(plan.getLong("records")).isEqualTo(2);
        assertThat(letters("gone", ""))
                .extracting(letter -> letter.getLong("offset"))
                .containsExactly(2L);
        assertThat(http.get("/admin/dead-letters").json().getJsonArray("topics").stream()
                        .map(JsonObject.class::cast)
                        .filter(each -> each.getString("topic").equals("dlq.gone")))
                .singleElement()
                .satisfies(each -> assertThat(each.getLong("open")).isEqualTo(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leavesARecordUnresolvedIfCompactionRemovedItsOriginal(boolean copied) throws Exception {
        String name = "compacted-" + copied;
        set(name, "errors.deadletterqueue.copy.record.enable", String.valueOf(copied));
        reject(name, 2);
        http.send(
                "PATCH",
                "/admin/topics/" + name + "/configs",
                "application/json",
                "{\"configs\":{\"cleanup.policy\":\"compact\",\"segment.ms\":\"100\",\"min.cleanable.dirty.ratio\":\"0\"}}");
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            Await.until("the first record is removed", () -> {
                producer.send(new ProducerRecord<>(name, "k0", "newer")).get();
                return read(name, 0, 1).get(0).offset() == 1;
            });
        }

        Answer result = post(
                "/admin/dead-letters/dlq." + name + "/redrive",
                "{\"records\":[{\"partition\":0,\"offset\":0},{\"partition\":0,\"offset\":1}]}");

        assertThat(result.json().getLong("redriven")).isOne();
        assertThat(result.body()).contains("offset 0 of " + name + "-0", "compaction");
        assertThat(result.body().contains("redrive a copy")).isEqualTo(copied);
        assertThat(letters(name, ""))
                .extracting(letter -> letter.getLong("offset"))
                .containsExactly(0L);
    }

    @Test
    void resolvesRecordsInAnAddedDlqPartition() throws Exception {
        reject("grown", 1);
        post("/admin/dead-letters/dlq.grown/discard", "{\"records\":[{\"partition\":0,\"offset\":0}]}");
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.createPartitions(Map.of("dlq.grown", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>(
                            "dlq.grown",
                            1,
                            "k",
                            "v",
                            read("dlq.grown", 0, 1).get(0).headers()))
                    .get();
        }

        post("/admin/dead-letters/dlq.grown/discard", "{\"records\":[{\"partition\":1,\"offset\":0}]}");

        assertThat(letters("grown", "")).isEmpty();
    }

    @Test
    void aPlanCountsOnlyTheCopiesThatTheirTopicAccepts() throws Exception {
        reject("picky", 2);
        post("/admin/topics", "{\"topic_name\":\"picky-view\",\"configs\":{\"view.of\":\"picky\"}}");
        post("/admin/topics", "{\"topic_name\":\"tiny\",\"configs\":{\"max.message.bytes\":\"62\"}}");

        assertThatNothingIsRedriven("picky", ",\"to\":\"topic\",\"topic\":\"picky-view\"", "is a view");
        assertThatNothingIsRedriven("picky", ",\"to\":\"topic\",\"topic\":\"tiny\"", "cannot be copied to tiny");
    }

    @Test
    void aPlanCountsNoRecordForADeletedGroup() throws Exception {
        reject("dissolved", 1);
        http.delete("/consumers/dissolved/instances/c");
        CapturedConsole console = new CapturedConsole("");
        Await.until(
                "the plan is shown",
                () -> console.runner().run("group", "delete", "dissolved", "--dry-run", "-b", node.bootstrap()) == 0);
        assertThat(console.out() + console.err()).contains("gets all jobs in the topic again");
        Await.until(
                "the group is deleted",
                () -> http.delete("/admin/groups/dissolved").status() == 200);

        assertThatNothingIsRedriven("dissolved", "", "has been deleted");
    }

    private static void assertThatNothingIsRedriven(String group, String destination, String reason) {
        String redrive = "/admin/dead-letters/dlq." + group + "/redrive";
        String body = "{\"records\":[{\"partition\":0,\"offset\":0}]" + destination + "}";
        JsonObject plan = post(redrive + "?dry_run=true", body).json();

        assertThat(plan.getLong("records")).isZero();
        assertThat(plan.getJsonArray("failures").getString(0))
                .contains(reason)
                .isEqualTo(http.post(redrive, body).json().getString("detail"));
    }
}
