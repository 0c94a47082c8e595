package io.millrace.feature.queues.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Java and HTTP consumers of key-ordered share groups. Each group consumes the topic of its name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class KeyOrderedConsumersTest {
    private final HttpNode node;
    private final HttpProbe http;

    KeyOrderedConsumersTest(@TempDir Path home) throws IOException {
        node = HttpNode.start(
                home,
                "group.share.min.record.lock.duration.ms",
                "1000",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true");
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** Creates a topic with one record for each key. A hyphen is a record without a key. */
    private void produce(String topic, String... keys) {
        http.createTopic(topic, 1);
        JsonArray records = new JsonArray();
        Arrays.stream(keys)
                .forEach(key -> records.add(JsonObject.of("key", key.equals("-") ? null : key, "value", "v")));
        assertThat(http.postKafka(
                                "/topics/" + topic,
                                "text",
                                JsonObject.of("records", records).encode())
                        .status())
                .isEqualTo(200);
    }

    private void post(String path, JsonObject body) {
        HttpProbe.Answer response = http.post(path, body.encode());
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
    }

    private void subscribe(String group, Map<String, String> configs) throws Exception {
        OrderedWorkers.configure(node.bootstrap(), group, configs);
        post("/consumers/" + group, JsonObject.of("type", "share", "name", "one", "format", "text"));
        post("/consumers/" + group + "/instances/one/subscription", JsonObject.of("topics", JsonArray.of(group)));
    }

    private List<Integer> pollOnce(String group) {
        return http.get("/consumers/" + group + "/instances/one/records?timeout=100").array().stream()
                .map(record -> ((JsonObject) record).getInteger("offset"))
                .toList();
    }

    private List<Integer> poll(String group) {
        return Await.until("records arrive", Await.PATIENCE, () -> pollOnce(group), offsets -> !offsets.isEmpty());
    }

    private void acknowledge(String group, int offset, String type) {
        post(
                "/consumers/" + group + "/instances/one/acknowledgements",
                JsonObject.of(
                        "acknowledgements",
                        JsonArray.of(JsonObject.of("topic", group, "partition", 0, "offset", offset, "type", type))));
    }

    @Test
    void javaConsumersReceiveCommittedRecordsInKeyOrder() throws Exception {
        http.createTopic("payments", 2);
        OrderedWorkers.configure(node.bootstrap(), "payments", Map.of("share.isolation.level", "read_committed"));
        KeySequences committed = new KeySequences("payments", 40);
        try (var producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "payer", "compression.type", "gzip"))) {
            producer.initTransactions();
            for (int round = 0; round < 2; round++) {
                producer.beginTransaction();
                committed.produce(producer, 150);
                producer.commitTransaction();
                producer.beginTransaction();
                new KeySequences("payments", 40).produce(producer, 50);
                producer.abortTransaction();
            }
        }

        try (OrderedWorkers workers = new OrderedWorkers(node.bootstrap(), "payments", 3, record -> {
            if (record.offset() % 7 == 0 && record.deliveryCount().orElseThrow() == 1) {
                return AcknowledgeType.RELEASE;
            }
            committed.receive(record);
            return AcknowledgeType.ACCEPT;
        })) {
            workers.awaitCompletion(committed);
        }

        assertThat(committed.redeliveries()).isZero();
    }

    @Test
    void aKeyWaitsThroughBackoffAndTheDlqWrite() throws Exception {
        produce("orders", "a", "a", "b", "b", "-", "-");
        subscribe("orders", Map.of("share.retry.backoff.ms", "100", "errors.deadletterqueue.topic.name", "dlq.orders"));
        assertThat(poll("orders")).containsExactly(0, 2, 4, 5);

        acknowledge("orders", 0, "release");
        assertThat(poll("orders")).containsExactly(0);

        acknowledge("orders", 0, "reject");
        acknowledge("orders", 2, "accept");
        assertThat(poll("orders")).containsExactly(3);
        assertThat(pollOnce("orders")).isEmpty();

        post(
                "/admin/topics",
                JsonObject.of(
                        "topic_name",
                        "dlq.orders",
                        "configs",
                        JsonObject.of("errors.deadletterqueue.group.enable", "true")));
        assertThat(poll("orders")).containsExactly(1);
    }

    @Test
    void anExpiredLockRedeliversTheSameRecord() throws Exception {
        produce("slow", "a", "a");
        subscribe("slow", Map.of("share.record.lock.duration.ms", "1000"));

        assertThat(List.of(poll("slow"), poll("slow"))).containsOnly(List.of(0));
    }

    @Test
    void turningOrderingOffDeliversTheWaitingRecords() throws Exception {
        produce("switched", "a", "a", "b", "b");
        subscribe("switched", Map.of());
        assertThat(poll("switched")).containsExactly(0, 2);

        OrderedWorkers.configure(node.bootstrap(), "switched", Map.of("share.ordering", "none"));

        assertThat(poll("switched")).containsExactly(1, 3);
    }

    private JsonObject blockingKey(String group) {
        return new JsonObject(http.get("/admin/groups/" + group + "/shares").body())
                .getJsonArray("partitions")
                .getJsonObject(0)
                .getJsonObject("look_ahead")
                .getJsonArray("blocking_keys")
                .getJsonObject(0);
    }

    private void allowOnly(String topic, AclOperation operation) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                            new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    @Test
    void namesABlockingKeyOnlyToCallersThatMayReadIt() throws Exception {
        produce("cards", "other", "4111", "4111", "4111");
        http.send(
                "PATCH",
                "/admin/topics/cards/configs",
                "application/json",
                "{\"configs\":{\"masked.fields\":\"key\"}}");
        subscribe("cards", Map.of());
        assertThat(poll("cards")).containsExactly(0, 1);
        assertThat(blockingKey("cards").getMap())
                .containsAllEntriesOf(Map.of("key", "4111", "offset", 1, "waiting", 2, "state", "acquired"));

        allowOnly("cards", AclOperation.DESCRIBE);
        allowOnly("masked:cards", AclOperation.DESCRIBE);
        assertThat(blockingKey("cards").getMap()).containsEntry("waiting", 2).doesNotContainKeys("key", "key_base64");

        allowOnly("masked:cards", AclOperation.READ);
        assertThat(blockingKey("cards").getMap()).containsEntry("key", "***").containsEntry("key_base64", "Kioq");
    }

    @Test
    void sendsOnlyTheAcquiredRecordOfABatch() throws Exception {
        produce("hot", Collections.nCopies(500, "a").toArray(String[]::new));
        subscribe("hot", Map.of());

        assertThat(poll("hot")).containsExactly(0);

        assertThat(http.get("/metrics").body()).contains("bytesout_total{topic=\"hot\"} 70.0");
    }

    @Test
    void aLongPollSeesNewKeysAfterAnotherPollHasReadOnlyBlockedRecords() throws Exception {
        produce("polled", "a");
        subscribe("polled", Map.of());
        assertThat(poll("polled")).containsExactly(0);
        post("/consumers/polled", JsonObject.of("type", "share", "name", "two", "format", "text"));
        post("/consumers/polled/instances/two/subscription", JsonObject.of("topics", JsonArray.of("polled")));
        var shortPoll = pollInBackground("/consumers/polled/instances/one/records?timeout=500");
        var longPoll = pollInBackground("/consumers/polled/instances/two/records?timeout=28000");
        http.postKafka("/topics/polled", "text", "{\"records\":[{\"key\":\"a\",\"value\":\"v\"}]}");
        assertThat(shortPoll.get()).isEmpty();

        http.postKafka("/topics/polled", "text", "{\"records\":[{\"key\":\"b\",\"value\":\"v\"}]}");

        assertThat(longPoll.get(20, TimeUnit.SECONDS).getJsonObject(0).getString("key"))
                .isEqualTo("b");
    }

    /** Gives the request time to arrive. If it is late, the test covers another interleaving. */
    private CompletableFuture<JsonArray> pollInBackground(String path) {
        var records = CompletableFuture.supplyAsync(() -> http.get(path).array(), task -> new Thread(task).start());
        Await.passing(Duration.ofMillis(100));
        return records;
    }

    @Test
    void aDryRunReleasesNothing() throws Exception {
        produce("held", "a", "b");
        subscribe("held", Map.of());
        assertThat(poll("held")).containsExactly(0, 1);

        HttpProbe.Answer plan =
                http.post("/admin/groups/held/shares/release?dry_run=true", "{\"topic\":\"held\",\"partition\":0}");

        assertThat(new JsonObject(plan.body()).getMap())
                .containsEntry("released", 2)
                .containsEntry("dry_run", true);
        assertThat(pollOnce("held")).isEmpty();
    }

    @Test
    @RequiresFeature("views")
    void ordersOnlyTheRecordsOfAView() throws Exception {
        produce("all", "a", "a", "a", "b");
        post(
                "/admin/topics",
                JsonObject.of(
                        "topic_name", "some", "configs", JsonObject.of("view.of", "all", "view.filter", "offset > 0")));

        subscribe("some", Map.of());

        assertThat(poll("some")).containsExactly(1, 3);
    }
}
