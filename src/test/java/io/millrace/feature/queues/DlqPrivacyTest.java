package io.millrace.feature.queues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.millrace.worlds.Furnishing;
import io.millrace.worlds.World;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed job is as private as its topic. The caller may do anything, except on the topics that a test denies. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DlqPrivacyTest {
    private final World world;

    DlqPrivacyTest(@TempDir Path home) throws Exception {
        world = new World(home);
        world.operator()
                .alterUserScramCredentials(List.of(Furnishing.user(World.CALLER), Furnishing.user(World.OPERATOR)))
                .all()
                .get();
        acl(ResourceType.TOPIC, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        acl(ResourceType.TOPIC, "masked:dlq.queue.both", AclOperation.READ, AclPermissionType.ALLOW);
        acl(ResourceType.GROUP, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        acl(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE, AclPermissionType.ALLOW);
    }

    @AfterAll
    void stop() {
        world.close();
    }

    private void acl(ResourceType type, String name, AclOperation operation, AclPermissionType permission)
            throws Exception {
        world.operator()
                .createAcls(List.of(Furnishing.rule(type, name, PatternType.LITERAL, operation, permission)))
                .all()
                .get();
    }

    private void deny(String topic, AclOperation operation) throws Exception {
        acl(ResourceType.TOPIC, topic, operation, AclPermissionType.DENY);
    }

    private Answer operator(String method, String path, String body) {
        Answer answer = world.send(World.OPERATOR, method, path, body);
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private Answer get(String path) {
        return world.send(World.CALLER, "GET", path, "");
    }

    private Answer records(String dlq) {
        return get("/admin/dead-letters/" + dlq + "/records");
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        world.operator()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    /** Creates a topic with one job, which the group rejects. Returns the queue's path. */
    private String fail(String topic, String group) throws Exception {
        create(topic, Map.of());
        operator("POST", "/api/v1/topics/" + topic + "/records", "{\"salary\":4711}");
        return reject(topic, group);
    }

    private String reject(String topic, String group) {
        String queue = "/api/v1/topics/" + topic + "/queues/" + group;
        JsonObject job = Await.until(
                        "the job is delivered",
                        Await.PATIENCE,
                        () -> operator("POST", queue + "/receive", "{}").json().getJsonArray("records"),
                        jobs -> !jobs.isEmpty())
                .getJsonObject(0);
        operator(
                "POST",
                queue + "/reject",
                JsonObject.of("receipts", List.of(job.getString("receipt"))).encode());
        Await.until(
                "the job has failed",
                () -> operator("GET", queue + "/failed", "").body().contains("4711"));
        return queue;
    }

    @Test
    void hidesTheDlqOfADeniedTopicFromKafkaClients() throws Exception {
        fail("public", "hr");
        deny("payroll", AclOperation.ALL);
        TopicPartition dlq = new TopicPartition("dlq.queue.hr", 0);
        Map<String, Object> waiting = world.callerConfigs();
        waiting.put("fetch.max.wait.ms", 25_000);
        try (Admin admin = Admin.create(world.callerConfigs());
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(waiting, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(dlq));
            consumer.seek(dlq, 0);
            Await.until(
                    "the DLQ is readable",
                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            fail("payroll", "hr");

            assertThatThrownBy(() -> consumer.poll(Await.PATIENCE))
                    .as("the fetch that was waiting")
                    .isInstanceOf(TopicAuthorizationException.class);
            assertThat(admin.listTopics().names().get()).doesNotContain(dlq.topic());
            assertThatThrownBy(() -> admin.listOffsets(Map.of(dlq, OffsetSpec.latest()))
                            .all()
                            .get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        Map<String, Object> share = world.callerConfigs();
        share.put("group.id", "curious");
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(share, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(dlq.topic()));
            assertThatThrownBy(() -> consumer.poll(Await.PATIENCE)).isInstanceOf(TopicAuthorizationException.class);
        }
        assertThat(get("/admin/dead-letters").body()).doesNotContain(dlq.topic());
    }

    @Test
    @RequiresFeature({"search", "views"})
    void requiresReadOnEverySourceForSearchesViewsAndMaskedAccess() throws Exception {
        String open = fail("open", "both");
        create("dlq-view", Map.of("view.of", "dlq.queue.both"));
        assertThat(get("/topics/dlq-view/search?from=earliest&export=true").body())
                .contains("4711");
        deny("closed", AclOperation.READ);

        fail("closed", "both");

        assertThat(records("dlq.queue.both").body()).contains("not authorized to READ topic closed");
        for (String topic : List.of("dlq.queue.both", "dlq-view")) {
            assertThat(get("/topics/" + topic).status()).isEqualTo(200);
            assertThat(get("/topics/" + topic + "/search?from=earliest&export=true")
                            .status())
                    .isEqualTo(403);
        }
        assertThat(get(open + "/failed").json().getJsonArray("records")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"layoffs", "mergers.v2"})
    void hidesTheDlqThatIsNamedAfterADeniedGroup(String group) throws Exception {
        String word = group.substring(0, 7);
        fail("jobs-" + group.length(), group);
        try (Admin admin = Admin.create(world.callerConfigs())) {
            assertThat(admin.listTopics().names().get()).anyMatch(topic -> topic.contains(word));

            acl(ResourceType.GROUP, group, AclOperation.ALL, AclPermissionType.DENY);

            assertThat(admin.listTopics().names().get()).noneMatch(topic -> topic.contains(word));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"audits", "auditors"})
    void hidesTheCountersAndAlertsOfTheFailedJobsOfADeniedTopic(String group) throws Exception {
        String topic = group.equals("audits") ? group : "findings";
        String queue = "/api/v1/topics/" + topic + "/queues/" + group;
        create(topic, Map.of());
        operator("POST", "/api/v1/topics/" + topic + "/records", "{}");
        Await.until("the job has used up its attempts", () -> {
            for (Object job : operator("POST", queue + "/receive?wait_ms=200", "{}")
                    .json()
                    .getJsonArray("records")) {
                List<String> receipts = List.of(((JsonObject) job).getString("receipt"));
                operator(
                        "POST",
                        queue + "/release",
                        JsonObject.of("receipts", receipts, "delay_ms", 0).encode());
            }
            return !operator("GET", queue + "/failed", "")
                    .json()
                    .getJsonArray("records")
                    .isEmpty();
        });
        String label = "{group=\"" + group + "\"}";
        Await.until("the alert is raised", () -> get("/admin/alerts").body().contains("of group " + group));
        assertThat(get("/metrics").body()).contains("recordcount_total" + label, "limit_records_total" + label);
        String watched = "{consumergroup=\"" + group + "\",";
        Await.until("the group has a health", () -> get("/metrics").body().contains("group_health" + watched));

        deny(topic, AclOperation.ALL);

        assertThat(get("/metrics").body()).doesNotContain(label, "group_health" + watched, "group_lag" + watched);
        assertThat(get("/admin/alerts").body()).doesNotContain(group);
        assertThat(records("dlq.queue." + group).body())
                .contains("also requires permission on its group and its source topics");
    }

    @Test
    void hidesTheHttpWorkersOfADeniedTopicThatWasDeleted() throws Exception {
        fail("bonuses", "clerks");
        deny("bonuses", AclOperation.ALL);

        operator("DELETE", "/admin/topics/bonuses", "");

        try (Admin admin = Admin.create(world.callerConfigs())) {
            assertThatThrownBy(() ->
                            admin.describeShareGroups(List.of("clerks")).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        assertThat(get("/admin/groups/clerks").body()).contains("clerks").doesNotContain("bonuses");
    }

    @Test
    void keepsTheSourcesAfterTheirDeletionAndAgainstConfigChanges() throws Exception {
        fail("gone", "left");
        deny("gone", AclOperation.READ);

        operator("DELETE", "/admin/topics/gone", "");
        Answer removal = world.send(
                World.CALLER,
                "PATCH",
                "/admin/topics/dlq.queue.left/configs",
                "{\"configs\":{\"errors.deadletterqueue.sources\":null}}");

        assertThat(removal.body()).contains("maintained by the brokers");
        assertThat(records("dlq.queue.left").status()).isEqualTo(403);
    }

    @Test
    void followsASourceThatIsRestoredUnderAnotherName() throws Exception {
        fail("before", "renamed");
        deny("after", AclOperation.READ);
        operator("DELETE", "/admin/topics/before", "");

        operator("POST", "/admin/deleted-topics/before/restore?as=after", "");

        assertThat(records("dlq.queue.renamed").status()).isEqualTo(403);
        assertThat(operator("GET", "/api/v1/topics/after/queues/renamed/failed", "")
                        .body())
                .contains("4711");
    }

    @Test
    void passesTheSourcesOnToTheDlqOfADlq() throws Exception {
        fail("first", "one");
        reject("dlq.queue.one", "two");

        deny("first", AclOperation.READ);

        assertThat(records("dlq.queue.two").status()).isEqualTo(403);
    }

    @Test
    void findsTheSourcesOfADlqThatDoesNotListThem() throws Exception {
        deny("old", AclOperation.READ);
        create("dlq.queue.earlier", Map.of());
        try (KafkaProducer<String, String> producer = Clients.producer(world.operatorBootstrap(), Map.of())) {
            ProducerRecord<String, String> record = new ProducerRecord<>("dlq.queue.earlier", "4711");
            record.headers().add("__dlq.errors.topic", "old".getBytes(UTF_8));
            record.headers().add("__dlq.errors.partition", "0".getBytes(UTF_8));
            record.headers().add("__dlq.errors.offset", "0".getBytes(UTF_8));
            producer.send(record).get();
        }

        operator(
                "PATCH",
                "/admin/topics/dlq.queue.earlier/configs",
                "{\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");

        assertThat(records("dlq.queue.earlier").status()).isEqualTo(403);
        Await.until("the DLQ is visible", () -> get("/topics/dlq.queue.earlier").status() == 200);
        assertThat(records("dlq.queue.earlier").body()).contains("not authorized to READ topic old");
    }

    @Test
    void aRecreatedTopicDoesNotInheritFailedJobs() throws Exception {
        String queue = fail("again", "workers");
        operator("DELETE", "/admin/topics/again", "");

        create("again", Map.of());

        assertThat(get(queue + "/failed").json().getJsonArray("records")).isEmpty();
        assertThat(get(queue).json().getLong("failed")).isZero();
        assertThat(operator("POST", queue + "/redrive", "{\"all\":true}").json().getLong("redriven"))
                .isZero();
        assertThat(operator("POST", queue + "/redrive", "{\"ids\":[\"0:0\"]}")
                        .json()
                        .getLong("redriven"))
                .isZero();
        assertThat(operator("POST", "/admin/dead-letters/dlq.queue.workers/redrive?dry_run=true", "{\"all\":true}")
                        .json()
                        .getLong("records"))
                .isZero();
    }

    @Test
    void deletesTheFailedJobsOfAQueueOnlyWithPermissionOnEverySource() throws Exception {
        deny("ledger", AclOperation.DELETE);

        Answer denied = deleteQueue("tellers", "tellers,ledger");

        assertThat(denied.status()).as(denied.body()).isEqualTo(403);
        assertThat(get("/topics/tellers").status()).isEqualTo(200);
        assertThat(get("/topics/dlq.queue.tellers").status()).isEqualTo(200);
        Answer allowed = deleteQueue("couriers", "couriers,letters");
        assertThat(allowed.status()).as(allowed.body()).isEqualTo(200);
        assertThat(get("/topics/dlq.queue.couriers").status()).isEqualTo(404);
    }

    /** Creates a queue whose DLQ the caller may not delete directly, and deletes the queue as the caller. */
    private Answer deleteQueue(String name, String sources) throws Exception {
        operator("PUT", "/admin/queues/" + name, "{}");
        create(
                "dlq.queue." + name,
                Map.of("errors.deadletterqueue.group.enable", "true", "errors.deadletterqueue.sources", sources));
        deny("dlq.queue." + name, AclOperation.DELETE);
        return world.send(World.CALLER, "DELETE", "/admin/queues/" + name, "");
    }
}
