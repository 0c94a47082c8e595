package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counts, alerts and errors of a queue are about its jobs. */
@Tag("slow")
class JobCountsTest {
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        node = HttpNode.start(
                dir, "share.coordinator.state.topic.num.partitions", "1", "log.cleaner.backoff.ms", "100");
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static JsonObject ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer.json();
    }

    private static Answer put(String queue, String body) {
        return http.send("PUT", "/admin/queues/" + queue, "application/json", body);
    }

    private static void create(String queue) {
        ok(put(queue, "{\"partitions\":1,\"attempts\":2}"));
    }

    private static String path(String queue) {
        return "/api/v1/topics/" + queue + "/queues/" + queue;
    }

    private static void awaitCount(String path, String state, int jobs) {
        Await.untilAsserted(
                jobs + " jobs are " + state,
                () -> assertThat(ok(http.get(path)).getMap()).containsEntry(state, jobs));
    }

    private static void acknowledge(String queue, String action, int jobs, JsonObject body) {
        List<String> receipts =
                ok(http.post(path(queue) + "/receive?max_records=" + jobs, "")).getJsonArray("records").stream()
                        .map(job -> ((JsonObject) job).getString("receipt"))
                        .toList();
        assertThat(receipts).hasSize(jobs);
        ok(http.post(path(queue) + "/" + action, body.put("receipts", receipts).encode()));
    }

    private static KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of("transactional.id", id));
        producer.initTransactions();
        return producer;
    }

    private static void begin(KafkaProducer<String, String> producer, String topic, int jobs) {
        producer.beginTransaction();
        for (int job = 0; job < jobs; job++) {
            var _ = producer.send(new ProducerRecord<>(topic, "job"));
        }
        producer.flush();
    }

    private static void trim(String topic, long offset) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    @Test
    void onlyJobsThatAWorkerGetsAreWaiting() {
        create("emails");
        ok(http.send(
                "PATCH",
                "/admin/groups/dirty/configs",
                "application/json",
                "{\"configs\":{\"share.isolation.level\":\"read_uncommitted\"}}"));
        ok(http.post("/api/v1/topics/emails/queues/dirty/receive?wait_ms=0", ""));
        try (var producer = transactional("emails")) {
            for (int round = 0; round < 5; round++) {
                begin(producer, "emails", 2);
                producer.abortTransaction();
                begin(producer, "emails", 1);
                var _ = producer.send(new ProducerRecord<>(
                        "emails", null, "k", "later", List.of(new RecordHeader("deliver-after", new byte[] {'1', 'h'
                        }))));
                producer.commitTransaction();
            }
            begin(producer, "emails", 3);

            awaitCount(path("emails"), "delayed", 5);
            awaitCount(path("emails"), "waiting", 5);
            awaitCount("/api/v1/topics/emails/queues/unstarted", "waiting", 10);
            awaitCount("/api/v1/topics/emails/queues/dirty", "waiting", 18);
            producer.commitTransaction();
        }
        awaitCount(path("emails"), "waiting", 8);
        acknowledge("emails", "accept", 1, new JsonObject());
        awaitCount(path("emails"), "waiting", 7);
    }

    @Test
    void countsABacklogBeyondTheListedMarkers() {
        create("long");
        try (var producer = transactional("long")) {
            for (int round = 0; round < 60; round++) {
                begin(producer, "long", 5_000);
                producer.commitTransaction();
                begin(producer, "long", 1_000);
                producer.abortTransaction();
            }
        }
        awaitCount(path("long"), "waiting", 300_000);
        acknowledge("long", "accept", 1, new JsonObject());
        awaitCount(path("long"), "waiting", 299_999);
    }

    @Test
    void compactedJobsAreNotWaiting() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic("latest", 1, (short) 1)
                            .configs(Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "segment.ms",
                                    "100",
                                    "max.compaction.lag.ms",
                                    "100",
                                    "min.cleanable.dirty.ratio",
                                    "0"))))
                    .all()
                    .get();
        }
        create("latest");
        for (int round = 0; round < 4; round++) {
            http.produceNumbers("latest", 0, 10);
        }

        awaitCount(path("latest"), "waiting", 10);
    }

    @Test
    void discardedAndCopiedJobsAreNoLongerFailed() {
        create("rejects");
        http.produceNumbers("rejects", 0, 5);
        acknowledge("rejects", "reject", 5, new JsonObject());
        assertThat(ok(http.get(path("rejects") + "/failed")).getJsonArray("records"))
                .hasSize(5);
        String dlq = "/admin/dead-letters/dlq.queue.rejects/";

        ok(http.post(dlq + "discard?dry_run=true", "{\"all\":true}"));
        ok(http.post(dlq + "discard", "{\"records\":[{\"partition\":0,\"offset\":0}]}"));
        ok(http.post(dlq + "discard", "{\"records\":[{\"partition\":0,\"offset\":0}]}"));
        assertThat(ok(http.get(path("rejects"))).getMap()).containsEntry("failed", 4);
        ok(http.post(dlq + "redrive", "{\"records\":[{\"partition\":0,\"offset\":1}],\"to\":\"source\"}"));
        assertThat(ok(http.get(path("rejects"))).getMap())
                .containsEntry("failed", 3)
                .containsEntry("waiting", 1);
        ok(http.post(path("rejects") + "/redrive", "{\"ids\":[\"0:2\"]}"));
        ok(http.post(dlq + "discard", "{\"all\":true}"));
        assertThat(ok(http.get(path("rejects"))).getMap())
                .containsEntry("failed", 0)
                .containsEntry("waiting", 2)
                .containsEntry("done", 0);
    }

    @Test
    void discardingOneEntryTakesOutAllItsJobs() throws Exception {
        create("many");
        http.produceNumbers("many", 0, 1_500);
        trim("many", 1_500);
        assertThat(ok(http.get(path("many") + "/failed")).getJsonArray("records"))
                .hasSize(1);
        awaitCount(path("many"), "failed", 1_500);

        ok(http.post("/admin/dead-letters/dlq.queue.many/discard", "{\"all\":true}"));

        assertThat(ok(http.get(path("many"))).getMap()).containsEntry("failed", 0);
    }

    @Test
    void aRedriveNamesEachExpiredJob() throws Exception {
        create("expired");
        http.produceNumbers("expired", 0, 3);
        trim("expired", 3);

        JsonObject result = ok(http.post(path("expired") + "/redrive", "{\"all\":true}"));

        assertThat(result.getBoolean("complete"))
                .as("no repetition can redrive them")
                .isTrue();
        assertThat(result.getJsonArray("failures"))
                .map(failure -> failure.toString().split(" ", 3)[1])
                .containsExactly("expired-0-0", "expired-0-1", "expired-0-2");
        String chosen = "{\"records\":[{\"partition\":0,\"offset\":0},{\"partition\":0,\"offset\":2}]}";
        assertThat(http.post("/admin/dead-letters/dlq.queue.expired/redrive", chosen)
                        .body())
                .contains("Job expired-0-0", "Job expired-0-2");
    }

    @Test
    void theDeliveryLimitAlertEndsWithItsQueue() {
        for (String queue : List.of("deleted", "kept")) {
            create(queue);
            http.produceNumbers(queue, 0, 1);
            acknowledge(queue, "release", 1, JsonObject.of("delay_ms", 0));
            acknowledge(queue, "release", 1, JsonObject.of("delay_ms", 0));
        }
        Await.untilAsserted(
                "both alerts are listed",
                () -> assertThat(http.get("/admin/alerts").body())
                        .contains("group deleted reached", "group kept reached"));

        ok(http.delete("/admin/queues/deleted"));

        Await.untilAsserted(
                "one alert is left",
                () -> assertThat(http.get("/admin/alerts").body())
                        .doesNotContain("group deleted reached")
                        .contains("group kept reached"));
    }

    @Test
    void invalidAttemptsAreExplainedAsAttempts() {
        assertThat(put("once", "{\"attempts\":1}").body())
                .contains("attempts must be at least 2, but is 1", "reject")
                .doesNotContain("delivery.count");
        assertThat(put("often", "{\"attempts\":11}").body()).contains("attempts must be at most 10");
    }
}
