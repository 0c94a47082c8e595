package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Consumers that may not read any more: they hear of it, and nothing changes for their groups. */
@TestInstance(Lifecycle.PER_CLASS)
class LostRightsInOneProcessTest {
    private static final Duration TURN = Duration.ofMillis(300);
    private static final int REFUSED_POLLS = 6; // One more than a record is delivered.

    private final HttpNode node;
    private final HttpProbe http;
    private final Admin admin;

    LostRightsInOneProcessTest(@TempDir Path home) throws Exception {
        node = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true");
        http = node.http();
        admin = Clients.admin(node.bootstrap());
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
    }

    private static AclBinding rule(String topic, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }

    /** A topic, and a share group of its name that begins with its first record. */
    private void create(String topic) throws Exception {
        http.createTopic(topic, 1);
        admin.createAcls(List.of(rule(topic, AclOperation.ALL, AclPermissionType.ALLOW)))
                .all()
                .get();
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, topic),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private void forbid(String topic) throws Exception {
        admin.createAcls(List.of(rule(topic, AclOperation.READ, AclPermissionType.DENY)))
                .all()
                .get();
    }

    private void allow(String topic) throws Exception {
        admin.deleteAcls(List.of(
                        rule(topic, AclOperation.READ, AclPermissionType.DENY).toFilter()))
                .all()
                .get();
    }

    private static Optional<Class<?>> refusal(KafkaShareConsumer<String, String> consumer) {
        try {
            assertThat(consumer.poll(TURN)).isEmpty();
            return Optional.empty();
        } catch (KafkaException refused) {
            return Optional.of(refused.getClass());
        }
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until(count + " records come", () -> {
            consumer.poll(TURN).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    @Test
    @RequiresFeature("queues")
    void aShareConsumerUsesUpNoDeliveries() throws Exception {
        create("queue");
        http.produceNumbers("queue", 0, 1);
        try (KafkaShareConsumer<String, String> consumer = Clients.shareConsumer(
                node.bootstrap(), Map.of("group.id", "queue", "share.acknowledgement.mode", "explicit"))) {
            consumer.subscribe(List.of("queue"));
            consumer.acknowledge(poll(consumer, 1).get(0));
            forbid("queue");
            Map<TopicIdPartition, Optional<KafkaException>> refused = consumer.commitSync();
            http.produceNumbers("queue", 1, 11);
            for (int round = 0; round < REFUSED_POLLS; round++) {
                Await.until(
                        "it hears why it gets nothing",
                        () -> refusal(consumer).equals(Optional.of(TopicAuthorizationException.class)));
            }
            allow("queue");
            List<ConsumerRecord<String, String>> later = poll(consumer, 10);

            assertThat(refused.values())
                    .singleElement()
                    .satisfies(why -> assertThat(why.orElseThrow()).isInstanceOf(TopicAuthorizationException.class));
            assertThat(later)
                    .filteredOn(record -> record.offset() > 0)
                    .hasSize(10)
                    .extracting(ConsumerRecord::deliveryCount)
                    .containsOnly(Optional.of((short) 1));
        }
    }

    @Test
    @RequiresFeature("queues")
    void oneThatMayNotEvenSeeTheTopicHearsOfIt() throws Exception {
        create("unseen");
        try (KafkaShareConsumer<String, String> consumer =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "unseen", "metadata.max.age.ms", 500))) {
            consumer.subscribe(List.of("unseen"));
            http.produceNumbers("unseen", 0, 1);
            poll(consumer, 1);
            AclBinding nothing = rule("unseen", AclOperation.DESCRIBE, AclPermissionType.DENY);
            admin.createAcls(List.of(nothing)).all().get();
            forbid("unseen");
            admin.deleteAcls(List.of(rule("unseen", AclOperation.ALL, AclPermissionType.ALLOW)
                            .toFilter()))
                    .all()
                    .get();
            Await.until(
                    "it hears why it gets nothing",
                    () -> refusal(consumer).equals(Optional.of(TopicAuthorizationException.class)));
        }
    }

    @Test
    @RequiresFeature("queues")
    void noneOverHttpEither() throws Exception {
        create("shared");
        String consumer = consumer("shared", "{\"type\":\"share\",\"name\":\"one\",\"format\":\"text\"}");
        http.produceNumbers("shared", 0, 1);
        assertThat(records(consumer, 1)).hasSize(1);
        forbid("shared");
        http.produceNumbers("shared", 1, 11);
        for (int round = 0; round < REFUSED_POLLS; round++) {
            assertRefused(http.get(consumer + "/records?timeout=100"), "shared");
        }
        assertRefused(
                http.post(
                        consumer + "/acknowledgements",
                        "{\"acknowledgements\":[{\"topic\":\"shared\",\"partition\":0,\"offset\":0,\"type\":\"accept\"}]}"),
                "shared");
        allow("shared");

        assertThat(records(consumer, 10))
                .extracting(record -> record.getInteger("delivery_count"))
                .containsOnly(1);
    }

    @Test
    void aConsumerOverHttpGoesOnWhereItWas() throws Exception {
        create("read");
        create("hidden");
        http.produceNumbers("hidden", 0, 5);
        forbid("hidden");
        String consumer = consumer("read", "{\"name\":\"one\",\"format\":\"text\",\"auto.offset.reset\":\"earliest\"}");
        http.produceNumbers("read", 0, 5);
        assertThat(records(consumer, 5)).hasSize(5);
        forbid("read");
        http.produceNumbers("read", 5, 10);
        for (int round = 0; round < REFUSED_POLLS; round++) {
            assertRefused(http.get(consumer + "/records?timeout=100"), "read");
        }
        allow("read");
        assertThat(records(consumer, 5))
                .extracting(record -> record.getLong("offset"))
                .containsExactly(5L, 6L, 7L, 8L, 9L);

        String finder = consumer("found", "{\"name\":\"one\",\"format\":\"text\",\"auto.offset.reset\":\"earliest\"}");
        http.delete(finder + "/subscription");
        http.post(finder + "/subscription", "{\"topic_pattern\":\"read|hidden\"}");
        assertThat(records(finder, 10))
                .as("what fits and may not be read is not there for it")
                .extracting(record -> record.getString("topic"))
                .containsOnly("read");
        assertThat(http.get(finder + "/records?timeout=100").status()).isEqualTo(200);
    }

    private String consumer(String group, String settings) {
        assertThat(http.post("/consumers/" + group, settings).status()).isEqualTo(200);
        String consumer = "/consumers/" + group + "/instances/one";
        String topic = group.equals("found") ? "read" : group;
        assertThat(http.post(consumer + "/subscription", "{\"topics\":[\"" + topic + "\"]}")
                        .status())
                .isEqualTo(204);
        return consumer;
    }

    private List<JsonObject> records(String consumer, int count) {
        Map<String, JsonObject> records = new HashMap<>();
        List<JsonObject> all = new ArrayList<>();
        Await.until(count + " records come over HTTP", () -> {
            Answer answer = http.get(consumer + "/records?timeout=1000");
            assertThat(answer.status()).as(answer.body()).isEqualTo(200);
            answer.array().forEach(record -> all.add((JsonObject) record));
            return all.size() >= count;
        });
        all.forEach(record -> records.put(record.getString("topic") + record.getLong("offset"), record));
        assertThat(records).as("no record twice").hasSameSizeAs(all);
        return all;
    }

    private static void assertRefused(Answer answer, String topic) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(403);
        assertThat(answer.body()).contains("User:ANONYMOUS", "READ topic " + topic);
    }
}
