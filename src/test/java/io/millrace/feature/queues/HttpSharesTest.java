package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Share consumers that have only HTTP, beside those of Java. */
@Tag("slow")
class HttpSharesTest {
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        node = HttpNode.start(home.resolve("data"), "group.share.min.session.timeout.ms", "6000");
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** A group that begins at the start, a topic of its name with records v0, v1, … in partition 0, and a consumer "curl". */
    private static String prepare(String group, int records, String format) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, group),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        http.post("/admin/topics", "{\"topic_name\":\"" + group + "\"}");
        JsonArray all = new JsonArray();
        IntStream.range(0, records).forEach(i -> all.add(new JsonObject().put("value", "v" + i)));
        http.postKafka(
                "/topics/" + group, "text", new JsonObject().put("records", all).encode());
        say(
                "",
                group,
                new JsonObject()
                        .put("type", "share")
                        .put("name", "curl")
                        .put("format", format)
                        .put("max.poll.records", 5));
        say("/instances/curl/subscription", group, new JsonObject().put("topics", new JsonArray().add(group)));
        return "/consumers/" + group + "/instances/curl";
    }

    private static Answer say(String path, String group, JsonObject body) {
        return http.post("/consumers/" + group + path, body.encode());
    }

    private static List<JsonObject> poll(String consumer) {
        List<JsonObject> records = new ArrayList<>();
        Await.until("records come over HTTP", ClientSession.PATIENCE, () -> {
            http.get(consumer + "/records?timeout=1000").array().forEach(record -> records.add((JsonObject) record));
            return !records.isEmpty();
        });
        return records;
    }

    private static Answer acknowledge(String consumer, JsonObject record, String type) {
        JsonObject said = new JsonObject()
                .put("topic", record.getString("topic"))
                .put("partition", record.getInteger("partition"))
                .put("offset", record.getLong("offset"))
                .put("type", type);
        return http.post(
                consumer + "/acknowledgements",
                new JsonObject()
                        .put("acknowledgements", new JsonArray().add(said))
                        .encode());
    }

    private static void join(String group, String name) {
        say("", group, new JsonObject().put("type", "share").put("name", name).put("format", "text"));
        assertThat(say(
                                "/instances/" + name + "/subscription",
                                group,
                                new JsonObject().put("topics", new JsonArray().add(group)))
                        .status())
                .isEqualTo(204);
    }

    private static void pollUntil(String consumer, int count) {
        List<JsonObject> records = new ArrayList<>();
        Await.until(count + " records come", ClientSession.PATIENCE, () -> {
            records.addAll(poll(consumer));
            return records.size() >= count;
        });
    }

    @Test
    void aGroupGetsWhatIsWrittenFromItsSubscriptionOn() {
        http.createTopic("punctual", 3);
        http.produceNumbers("punctual", 0, 5);
        join("punctual", "one");

        http.produceNumbers("punctual", 5, 20);

        pollUntil("/consumers/punctual/instances/one", 15);
    }

    @Test
    void aSilentConsumerLeavesItsPartitionsToOthers() throws Exception {
        http.createTopic("silent", 4);
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "silent"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.session.timeout.ms", "6000"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        join("silent", "gone");
        join("silent", "there");

        http.produceNumbers("silent", 0, 40);

        pollUntil("/consumers/silent/instances/there", 40);
        http.produceNumbers("silent", 40, 41);
        assertThat(http.get("/consumers/silent/instances/gone/records?timeout=0")
                        .status())
                .as("it comes back when its client does")
                .isEqualTo(200);
    }

    @Test
    void javaAndHttpWorkOneQueueTogether() throws Exception {
        String curl = prepare("together", 20, "text");
        List<JsonObject> first = poll(curl);
        JsonObject partition = http.get("/admin/groups/together/shares")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0);
        assertThat(partition.getLong("in_flight")).isEqualTo(5);
        assertThat(partition.getLong("lag")).isEqualTo(20);
        assertThat(http.get("/admin/groups/together/lag").json().getMap()).containsEntry("lag", 20);
        Await.until(
                "it is checked",
                () -> http.get("/metrics")
                        .body()
                        .contains("millrace_group_lag{consumergroup=\"together\",type=\"share\"} 20"));
        assertThat(http.get("/metrics").body()).doesNotContain("lag_seconds_max{consumergroup=\"together\"}");
        assertThat(partition.getLong("oldest_lock_left_ms")).isBetween(1L, 30_000L);
        assertThat(partition.getJsonArray("consumers").getJsonObject(0).getString("client"))
                .isEqualTo("curl@http");
        try (KafkaShareConsumer<String, String> java =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "together"))) {
            java.subscribe(List.of("together"));
            List<String> ofJava = new ArrayList<>();
            pollUntil(java, ofJava, 15);

            assertThat(first)
                    .extracting(record -> record.getString("value"))
                    .containsExactly("v0", "v1", "v2", "v3", "v4");
            assertThat(first)
                    .extracting(record -> record.getInteger("delivery_count"))
                    .containsOnly(1);
            assertThat(ofJava).doesNotContain("v0", "v1", "v2", "v3", "v4");
            assertThat(acknowledge(curl, first.get(0), "accept").status()).isEqualTo(200);
            assertThat(acknowledge(curl, first.get(1), "release").status()).isEqualTo(200);
            assertThat(acknowledge(curl, first.get(2), "reject").status()).isEqualTo(200);
            assertThat(acknowledge(curl, first.get(3), "renew").json())
                    .isEqualTo(new JsonObject().put("lock_ms", 30_000));
            assertThat(acknowledge(curl, first.get(1), "accept").status()).isEqualTo(409);
            pollUntil(java, ofJava, 16);
            assertThat(ofJava).last().isEqualTo("v1");

            assertThat(http.delete(curl).status()).isEqualTo(204);
            pollUntil(java, ofJava, 18);
            assertThat(ofJava).endsWith("v3", "v4");
        }
    }

    @Test
    @RequiresFeature("schemas")
    void recordsComeAsTheirSchemaDescribesThem() throws Exception {
        String curl = prepare("described", 1, "avro");
        http.postKafka(
                "/topics/described",
                "avro",
                "{\"value_schema\":\"{\\\"type\\\":\\\"array\\\",\\\"items\\\":\\\"long\\\"}\",\"records\":[{\"value\":[7,8]}]}");

        List<JsonObject> records = poll(curl);
        while (records.size() < 2) {
            records.addAll(poll(curl));
        }

        assertThat(records).extracting(record -> record.getValue("value")).containsExactly("v0", JsonArray.of(7, 8));
    }

    private static void pollUntil(KafkaShareConsumer<String, String> java, List<String> values, int count) {
        Await.until(count + " records come to Java", ClientSession.PATIENCE, () -> {
            java.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
    }

    /** Between the records are the markers of a commit and an abort. */
    @Test
    void onePollHandsOverRecordsOfSeveralTransactions() throws Exception {
        prepare("marked", 1, "text");
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "marked"))) {
            producer.initTransactions();
            for (int i = 1; i <= 3; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("marked", "v" + i)).get();
                producer.commitTransaction();
            }
        }
        try (KafkaShareConsumer<String, String> java =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "marked"))) {
            java.subscribe(List.of("marked"));
            List<String> values = new ArrayList<>();

            pollUntil(java, values, 1);

            assertThat(values).containsExactly("v0", "v1", "v2", "v3");
        }
    }

    @Test
    void aJavaConsumerWaitsForAsMuchAsItWants() throws Exception {
        prepare("enough", 1, "text");
        Map<String, Object> patient =
                Map.of("group.id", "enough", "fetch.min.bytes", 10_000, "fetch.max.wait.ms", 2_000);
        try (KafkaShareConsumer<String, String> java = Clients.shareConsumer(node.bootstrap(), patient)) {
            java.subscribe(List.of("enough"));
            List<String> values = new ArrayList<>();
            long beganNanos = System.nanoTime();

            pollUntil(java, values, 1);

            assertThat(System.nanoTime() - beganNanos).isGreaterThanOrEqualTo(2_000_000_000L);
            assertThat(values).containsExactly("v0");
        }
    }

    @Test
    void anOperatorTakesRecordsFromAConsumerThatHangs() throws Exception {
        String hanging = prepare("hanging", 3, "text");
        poll(hanging);

        JsonObject released = http.post(
                        "/admin/groups/hanging/shares/release", "{\"topic\":\"hanging\",\"partition\":0}")
                .json();

        assertThat(released.getLong("released")).isEqualTo(3);
        assertThat(poll(hanging))
                .extracting(record -> record.getInteger("delivery_count"))
                .containsOnly(2);
        assertThat(http.post("/admin/groups/hanging/shares/release", "{\"topic\":\"nowhere\",\"partition\":0}")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void aReleasedRecordComesWhenItIsDue() throws Exception {
        String curl = prepare("later", 1, "text");
        JsonObject record = poll(curl).get(0);
        JsonObject said = new JsonObject()
                .put("topic", "later")
                .put("partition", 0)
                .put("offset", 0)
                .put("type", "release")
                .put("delay_ms", 700);
        long beganNanos = System.nanoTime();
        http.post(
                curl + "/acknowledgements",
                new JsonObject()
                        .put("acknowledgements", new JsonArray().add(said))
                        .encode());

        JsonObject again = poll(curl).get(0);

        assertThat(System.nanoTime() - beganNanos).isGreaterThanOrEqualTo(700_000_000L);
        assertThat(record.getInteger("delivery_count")).isEqualTo(1);
        assertThat(again.getInteger("delivery_count")).isEqualTo(2);
    }

    @Test
    void saysWhatIsWrongWithAnAcknowledgement() throws Exception {
        String curl = prepare("wrong", 2, "text");
        poll(curl);
        String one = "{\"topic\":\"wrong\",\"partition\":0,\"offset\":0,\"type\":\"accept\"}";

        assertThat(wrong(curl, "")).contains("1 to 10000 acknowledgements");
        assertThat(wrong(curl, one + "," + one)).contains("acknowledged twice");
        assertThat(wrong(curl, one.replace("accept", "done"))).contains("accept, release, reject, renew");
        assertThat(wrong(curl, one.replace("\"wrong\"", "\"nowhere\""))).contains("'nowhere' does not exist");
        assertThat(wrong(curl, one.replace(":0,\"type", ":9,\"type"))).contains("never delivered");
        assertThat(http.post(curl + "/offsets", "{}").body()).contains("is a share consumer");
    }

    private static String wrong(String curl, String acknowledgements) {
        Answer answer = http.post(curl + "/acknowledgements", "{\"acknowledgements\":[" + acknowledgements + "]}");
        assertThat(answer.status()).as(answer.body()).isBetween(400, 499);
        return answer.body();
    }
}
