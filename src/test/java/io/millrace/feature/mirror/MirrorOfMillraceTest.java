package io.millrace.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters of a node each, in this process: one takes over from the other, and gives back. */
@Tag("slow")
class MirrorOfMillraceTest {
    private final Path dir;

    MirrorOfMillraceTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private static void link(HttpNode here, HttpNode source, boolean existing) {
        link(here, source, existing, "");
    }

    private static JsonObject link(HttpNode here, HttpNode source, boolean existing, String query) {
        JsonObject link = new JsonObject()
                .put("name", "other")
                .put("source", new JsonObject().put("bootstrap.servers", source.bootstrap()))
                .put("existing", existing)
                .put("quotas", true);
        HttpProbe.Answer answer = here.http().post("/admin/mirrors" + query, link.encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    private static JsonObject planToReverse(HttpNode here, HttpNode source) {
        return link(here, source, true, "?dry_run").getJsonArray("topics").getJsonObject(0);
    }

    private static void awaitEnd(HttpNode node, int end) {
        Await.until(
                "there are " + end + " records",
                () -> node.http()
                        .get("/topics/orders/partitions/0/offsets")
                        .json()
                        .getLong("end_offset")
                        .equals((long) end));
    }

    private static void promote(HttpNode node, boolean now) {
        HttpProbe.Answer answer = Await.until(
                "it is promoted",
                Await.PATIENCE,
                () -> node.http()
                        .post(
                                "/admin/mirrors/other/promote",
                                new JsonObject()
                                        .put("now", now)
                                        .put("quiet_ms", 0)
                                        .encode()),
                found -> found.status() != 409);
        assertThat(answer.json().getJsonArray("promoted")).as(answer.body()).containsExactly("orders");
    }

    @Test
    @RequiresFeature("schemas")
    void takesOverQuotasAndShowsSchemasOfWhichOnlyTheOtherSideTakesMore() throws Exception {
        String schema = new JsonObject().put("schema", "\"string\"").encode();
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().post("/subjects/first/versions", schema);
            east.http()
                    .send(
                            "PATCH",
                            "/admin/quotas",
                            "application/json",
                            "{\"entity\": {\"user\": \"ann\"}, \"quotas\": {\"producer_byte_rate\": 12345}}");
            link(west, east, false);
            assertThat(west.http().get("/admin/quotas").body()).contains("ann", "12345");
            Await.until(
                    "the first schema is here",
                    () -> west.http().get("/subjects").body().contains("first"));
            east.http().post("/subjects/second/versions", schema);

            Await.until(
                    "the next one as well",
                    () -> west.http().get("/subjects").body().contains("second"));
            HttpProbe.Answer refused = west.http().post("/subjects/third/versions", schema);
            assertThat(refused.body()).contains("read-only mirror of the topic at");
            assertThat(refused.json().getInteger("error_code"))
                    .isEqualTo(50_001); // And not 50004: no leader is waited for.
            assertThat(west.http().get("/subjects").body())
                    .contains("first", "second")
                    .doesNotContain("third");
        }
    }

    @Test
    void takesNotOverWithRecordsOfATopicThatWasMadeAnewAtTheSource() throws Exception {
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 20);
            link(west, east, false);
            awaitEnd(west, 20);
            east.http().delete("/admin/topics/orders");
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 100, 110);

            HttpProbe.Answer refused = west.http().post("/admin/mirrors/other/promote", "{}");

            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.body()).contains("recreated at the source: orders.");
            promote(west, true);
        }
    }

    @Test
    void keepsItsSourceIfANewAddressBelongsToAnotherCluster() throws Exception {
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode north = HttpNode.start(dir.resolve("north"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().createTopic("orders", 1);
            north.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 5);
            link(west, east, false);
            awaitEnd(west, 5);
            String update = JsonObject.of("source", JsonObject.of("bootstrap.servers", north.bootstrap()))
                    .encode();

            HttpProbe.Answer rejected = west.http().send("PATCH", "/admin/mirrors/other", "application/json", update);

            assertThat(rejected.status()).isEqualTo(422);
            assertThat(rejected.body()).contains("has none of the mirrored topics, such as orders,");
            east.http().produceNumbers("orders", 5, 10);
            awaitEnd(west, 10);
        }
    }

    @Test
    void takesNotOverWhileProducersStillWriteToTheSource() throws Exception {
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().createTopic("orders", 1);
            link(west, east, false);
            awaitEnd(west, 0);
            AtomicBoolean stopped = new AtomicBoolean();
            CompletableFuture<Integer> producer = CompletableFuture.supplyAsync(() -> {
                int written = 0;
                while (!stopped.get()) {
                    east.http().produceNumbers("orders", written, ++written);
                }
                return written;
            });

            Await.until(
                    "it says why not",
                    Await.PATIENCE,
                    () -> west.http().post("/admin/mirrors/other/promote", "{}"),
                    answer -> {
                        assertThat(answer.status()).as(answer.body()).isEqualTo(409);
                        return answer.body().contains("still writing to orders");
                    });
            stopped.set(true);
            int written = producer.join();
            promote(west, false);

            awaitEnd(west, written);
        }
    }

    @Test
    void takesOverWithWhatItHasAndGivesEverythingBack() throws Exception {
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 10);
            link(west, east, false);
            awaitEnd(west, 10);

            promote(west, true);
            east.http().produceNumbers("orders", 10, 13); // Never seen in the west.
            west.http().produceNumbers("orders", 100, 105);
            assertThat(planToReverse(east, west).getLong("cut")).isEqualTo(3);
            HttpProbe.Answer wrongDirection = west.http()
                    .post(
                            "/admin/mirrors?dry_run",
                            "{\"name\":\"back\",\"existing\":true,\"topics\":[\"orders\"],\"source\":{\"bootstrap.servers\":\"%s\"}}"
                                    .formatted(east.bootstrap()));
            assertThat(wrongDirection.status()).isEqualTo(409);
            assertThat(wrongDirection.body()).contains("orders-0 was written to here from offset 10");
            link(east, west, true);
            awaitEnd(east, 15);

            Path log = dir.resolve("east").resolve("orders-0");
            assertThat(log.resolve("unmirrored-10.log")).isNotEmptyFile();
            assertThat(east.http()
                            .send(
                                    "GET",
                                    "/topics/orders/partitions/0/records?offset=10",
                                    "",
                                    "",
                                    "Accept",
                                    "application/vnd.kafka.json.v2+json")
                            .array()
                            .getJsonObject(0)
                            .getInteger("value"))
                    .isEqualTo(100);
            promote(east, false);
            east.http().produceNumbers("orders", 200, 201);
            awaitEnd(east, 16);
        }
    }

    @Test
    void refusesToFollowACopyOfItsOwnTopicSinceNobodyCouldWriteThen() throws Exception {
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 10);
            link(west, east, false);
            awaitEnd(west, 10);

            assertThat(link(east, west, false, "?dry_run")
                            .getJsonArray("topics")
                            .getJsonObject(0)
                            .getString("error"))
                    .contains("already a writable topic");
            link(east, west, true);

            assertThat(planToReverse(east, west).getString("error"))
                    .contains("orders is also a mirror topic in the source");
            east.http().produceNumbers("orders", 10, 11);
            awaitEnd(west, 11);
        }
    }

    @Test
    @RequiresFeature("queues")
    void hasShareGroupsBeginWhereTheyAreAtTheSourceAndTakesOverAccessRules() throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        AclBinding rule = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "pay", PatternType.PREFIXED),
                new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
        String[] guarded = {
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found",
            "true"
        };
        try (HttpNode east = HttpNode.start(dir.resolve("east"), guarded);
                HttpNode west = HttpNode.start(dir.resolve("west"), guarded);
                Admin there = Clients.admin(east.bootstrap());
                Admin here = Clients.admin(west.bootstrap())) {
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 10);
            there.alterShareGroupOffsets("workers", Map.of(orders, 4L)).all().get();
            there.createAcls(List.of(rule)).all().get();

            JsonObject wanted = new JsonObject()
                    .put("name", "other")
                    .put("source", new JsonObject().put("bootstrap.servers", east.bootstrap()))
                    .put("rules", true);
            HttpProbe.Answer linked = west.http().post("/admin/mirrors", wanted.encode());

            assertThat(linked.status()).as(linked.body()).isEqualTo(200);
            assertThat(here.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(rule);
            Await.until("the group is where it was", () -> start(here, orders) == 4);
            there.alterShareGroupOffsets("workers", Map.of(orders, 1_000L))
                    .all()
                    .get();
            Await.until("it is never ahead of the records", () -> start(here, orders) == 10);
        }
    }

    private static long start(Admin admin, TopicPartition partition) throws Exception {
        return Objects.requireNonNull(admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("workers")
                        .get()
                        .get(partition))
                .startOffset();
    }

    private static void rejectOneJob(HttpNode node, String topic) {
        String queue = "/api/v1/topics/" + topic + "/queues/workers/";
        node.http().createTopic(topic, 1);
        node.http().produceNumbers(topic, 0, 1);
        JsonObject job = Await.until(
                        "the job is delivered",
                        Await.PATIENCE,
                        () -> node.http().post(queue + "receive", "").json().getJsonArray("records"),
                        jobs -> !jobs.isEmpty())
                .getJsonObject(0);
        node.http()
                .post(
                        queue + "reject",
                        JsonObject.of("receipts", List.of(job.getString("receipt")))
                                .encode());
    }

    @Test
    @RequiresFeature("queues")
    void listsTheSourceOfADlqRecordBeforeItIsReadable() throws Exception {
        String offsets = "/topics/dlq.queue.workers/partitions/0/offsets";
        try (HttpNode east = HttpNode.start(dir.resolve("east"), "share.coordinator.state.topic.num.partitions", "1");
                HttpNode west = HttpNode.start(dir.resolve("west"))) {
            rejectOneJob(east, "orders");
            Await.until("the job has failed", () -> east.http().get(offsets).status() == 200);
            link(west, east, false);
            Await.until("it is mirrored", () -> west.http().get(offsets).body().contains("\"end_offset\":1"));

            try (KafkaProducer<String, String> producer = Clients.producer(east.bootstrap(), Map.of())) {
                ProducerRecord<String, String> record = new ProducerRecord<>("dlq.queue.workers", "4711");
                record.headers().add("__dlq.errors.topic", "payroll".getBytes(StandardCharsets.UTF_8));
                record.headers().add("__dlq.errors.partition", "0".getBytes(StandardCharsets.UTF_8));
                record.headers().add("__dlq.errors.offset", "0".getBytes(StandardCharsets.UTF_8));
                producer.send(record).get();
            }

            Await.until("it is mirrored", () -> west.http().get(offsets).body().contains("\"end_offset\":2"));
            assertThat(west.http()
                            .get("/admin/topics/dlq.queue.workers/configs")
                            .body())
                    .contains("payroll");
        }
    }
}
