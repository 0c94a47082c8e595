package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes and checks what version 0.4 added: a restorable and a purged topic, an idempotency key, a retention hold, a queue and an API token.
 * Both restart the broker, because tokens need {@code http.login}.
 *
 * @param prefix begins every name, so that a cluster can hold several samples
 */
record ApplicationSample(FatJarNode node, String prefix) {
    private static final int HELD_RECORDS = 100;

    /** Returns the API token. */
    String write() throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            writeDeletedTopics(session);
            writeHold(session);
            writeQueue(session);
            session.create(name("keyed"), 1, Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE)));
            sendWithKey();
            session.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            prefix, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), "secret")))
                    .all()
                    .get();
        }
        String login = Base64.getEncoder().encodeToString((prefix + ":secret").getBytes(StandardCharsets.UTF_8));
        JsonObject token = new JsonObject()
                .put("name", prefix)
                .put("operations", List.of("write"))
                .put("topics", List.of(name("keyed")))
                .put("expires_in", "36000d");
        return withLogin(() -> post("/admin/tokens", token.encode(), "Authorization", "Basic " + login)
                .getString("token"));
    }

    /** Restores the deleted topic and completes the jobs, so it runs once. */
    void check(String token) throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            checkDeletedTopics(session);
            checkHold(session);
            checkQueue();
            assertThat(sendWithKey().getLong("offset")).isZero();
            assertThat(CommittedReader.read(node.bootstrap(), name("keyed"), 1)).containsExactly("1");
        }
        JsonObject written =
                withLogin(() -> post(topic("keyed") + "/records", "2", "Authorization", "Bearer " + token));
        assertThat(written.getLong("offset")).isEqualTo(1);
    }

    private void writeDeletedTopics(ClientSession session) throws Exception {
        for (String topic : List.of("deleted", "purged")) {
            session.create(name(topic), 1, Map.of());
            post(topic(topic) + "/batch", "{\"records\":[{\"value\":\"first\"},{\"value\":\"second\"}]}");
        }
        session.admin()
                .alterConsumerGroupOffsets(
                        name("readers"), Map.of(new TopicPartition(name("deleted"), 0), new OffsetAndMetadata(1)))
                .all()
                .get();
        session.admin().deleteTopics(List.of(name("deleted"))).all().get();
        assertThat(http().delete("/admin/topics/" + name("purged") + "?purge=true")
                        .status())
                .isBetween(200, 204);
    }

    private void checkDeletedTopics(ClientSession session) throws Exception {
        assertThat(http().get("/admin/deleted-topics").body())
                .contains(name("deleted"))
                .doesNotContain(name("purged"));
        post("/admin/deleted-topics/" + name("deleted") + "/restore", "");
        assertThat(session.read(name("deleted"), 0, 2))
                .map(record -> record.value())
                .containsExactly("first", "second");
        Await.untilAsserted(
                "the committed offset is restored",
                () -> assertThat(SampleChecks.committed(session, name("readers"), name("deleted")))
                        .isEqualTo(new OffsetAndMetadata(1)));
    }

    /** All records have expired, and only the hold keeps them. */
    private void writeHold(ClientSession session) throws Exception {
        session.create(name("held"), 1, Map.of("retention.ms", "1", "retention.hold.groups", name("absent")));
        KafkaProducer<String, String> producer = session.producer(Map.of());
        ClientSession.send(
                producer,
                IntStream.range(0, HELD_RECORDS).mapToObj(record -> new ProducerRecord<>(name("held"), "h" + record)));
    }

    private void checkHold(ClientSession session) throws Exception {
        TopicPartition control = new TopicPartition(name("expiring"), 0);
        session.create(control.topic(), 1, Map.of("retention.ms", "1"));
        post(topic("expiring") + "/records", "1");
        Await.until(
                "retention has run",
                () -> session.admin()
                                .listOffsets(Map.of(control, OffsetSpec.earliest()))
                                .partitionResult(control)
                                .get()
                                .offset()
                        == 1);
        assertThat(CommittedReader.read(node.bootstrap(), name("held"), 1)).hasSize(HELD_RECORDS);
    }

    /** Leaves one job each that is done, delayed, locked and never delivered. */
    private void writeQueue(ClientSession session) throws Exception {
        session.create(name("jobs"), 1, Map.of());
        for (String job : List.of("done", "delayed", "locked", "waiting")) {
            post(
                    topic("jobs") + "/batch",
                    new JsonObject()
                            .put("records", List.of(Map.of("value", job)))
                            .encode());
        }
        acknowledge("accept", receive(), new JsonObject());
        JsonObject delayed = receive();
        receive();
        acknowledge("release", delayed, new JsonObject().put("delay_ms", 20_000));
    }

    private void checkQueue() {
        List<String> jobs = new ArrayList<>();
        while (jobs.size() < 3) {
            JsonObject job = receive();
            jobs.add(job.getString("value"));
            acknowledge("accept", job, new JsonObject());
        }
        assertThat(jobs).containsExactlyInAnyOrder("delayed", "locked", "waiting");
    }

    private JsonObject receive() {
        return Await.until(
                        "a job is received",
                        Await.PATIENCE,
                        () -> post(queue() + "/receive?wait_ms=1000", "").getJsonArray("records"),
                        records -> !records.isEmpty())
                .getJsonObject(0);
    }

    private void acknowledge(String action, JsonObject job, JsonObject body) {
        post(
                queue() + "/" + action,
                body.put("receipts", List.of(job.getString("receipt"))).encode());
    }

    private JsonObject sendWithKey() {
        return post(topic("keyed") + "/records?timestamp=" + Sample.FAR_FUTURE_MS, "1", "Idempotency-Key", "order-17");
    }

    private <T> T withLogin(Callable<T> action) throws Exception {
        restart("true");
        T result = action.call();
        restart("false");
        return result;
    }

    private void restart(String login) throws Exception {
        assertThat(node.terminate(Await.PATIENCE)).isZero();
        node.set("http.login", login);
        node.start();
    }

    private JsonObject post(String path, String body, String... headers) {
        return new SampleApi(node).post(path, body, headers);
    }

    private HttpProbe http() {
        return HttpProbe.unvalidated(node.http());
    }

    private String queue() {
        return topic("jobs") + "/queues/" + name("workers");
    }

    private String topic(String topic) {
        return "/api/v1/topics/" + name(topic);
    }

    private String name(String name) {
        return prefix + "-" + name;
    }
}
