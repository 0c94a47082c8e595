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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Java and HTTP consumers of key-ordered share groups. Each group consumes the topic of its name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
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
