package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.FatJarNode;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Writes and checks what version 1.0.0-rc1 added: delayed jobs, an automatic DLQ, a stream checkpoint, and a deleted topic with the
 * outcomes of its transactions.
 */
record ReleaseCandidateSample(FatJarNode node) {
    /** More ranges than a snapshot of a share partition lists. */
    private static final int DELAYED_JOBS = 1_010;

    private static final int DELAY_MS = 86_400_000;

    /** More partitions than an event ID lists. */
    private static final int STREAMED_PARTITIONS = 101;

    private static final String TOPICS = "/api/v1/topics/";
    private static final String RETRIES = TOPICS + "retries/queues/retriers";
    private static final String FAILURES = TOPICS + "failures/queues/failers";

    /** The deletion aborts the open transaction. In the archives of 1.0.0-rc1, both transactions ended after it. */
    void write() throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            writeJobsAndCheckpoint(session);
            session.create("interrupted", 1, Map.of());
            KafkaProducer<String, String> producer = session.producer(Map.of("transactional.id", "committer"));
            producer.initTransactions();
            begin(producer, "interrupted", "committed");
            producer.commitTransaction();
            begin(producer, "interrupted", "aborted");
            session.admin().deleteTopics(List.of("interrupted")).all().get();
        }
    }

    private void writeJobsAndCheckpoint(ClientSession session) throws Exception {
        writeDelayedJobs(session);
        writeFailedJob(session);
        writeCheckpoint(session);
    }

    /** Restores the deleted topic, so it runs once, and within a day of {@link #write} by the broker's clock. */
    void check() {
        Await.untilAsserted(
                "the jobs are still delayed",
                () -> assertThat(api().get(RETRIES).getMap())
                        .containsAllEntriesOf(Map.of("waiting", 0, "delayed", DELAYED_JOBS, "done", DELAYED_JOBS)));
        assertThat(api().get(FAILURES + "/failed").encode()).contains("poison", "unreadable");
        checkCheckpoint();
        api().post("/admin/deleted-topics/interrupted/restore", "");
        api().post(TOPICS + "interrupted/batch", batch("restored"));
        Await.untilAsserted(
                "the transactions have their recorded outcomes",
                () -> assertThat(CommittedReader.read(node.bootstrap(), "interrupted", 1))
                        .containsExactly("committed", "restored"));
    }

    /** Receives the delayed jobs, which must be due by the broker's clock. */
    void checkDueJobs() {
        List<String> jobs = new ArrayList<>();
        while (jobs.size() < DELAYED_JOBS) {
            List<JsonObject> received = receive(RETRIES);
            received.forEach(job -> jobs.add(job.getString("value")));
            api().post(RETRIES + "/accept", receipts(received).encode());
        }
        assertThat(jobs).hasSize(DELAYED_JOBS).containsOnly("later");
    }

    /** Every other job is done, so that each delayed job is a range of its own. */
    private void writeDelayedJobs(ClientSession session) throws Exception {
        session.create("retries", 1, Map.of());
        ClientSession.send(
                session.producer(Map.of()),
                IntStream.range(0, 2 * DELAYED_JOBS)
                        .mapToObj(job -> new ProducerRecord<>("retries", job % 2 == 0 ? "later" : "now")));
        for (int handled = 0; handled < 2 * DELAYED_JOBS; ) {
            List<JsonObject> jobs = receive(RETRIES);
            acknowledge(jobs, "later", "/release", Map.of("delay_ms", DELAY_MS));
            acknowledge(jobs, "now", "/accept", Map.of());
            handled += jobs.size();
        }
    }

    private void acknowledge(List<JsonObject> jobs, String value, String action, Map<String, Object> fields) {
        List<JsonObject> matching = jobs.stream()
                .filter(job -> job.getString("value").equals(value))
                .toList();
        if (!matching.isEmpty()) {
            api().post(
                            RETRIES + action,
                            receipts(matching).mergeIn(new JsonObject(fields)).encode());
        }
    }

    private void writeFailedJob(ClientSession session) throws Exception {
        session.create("failures", 1, Map.of());
        api().post(TOPICS + "failures/batch", batch("poison"));
        api().post(
                        FAILURES + "/reject",
                        receipts(receive(FAILURES)).put("reason", "unreadable").encode());
        Await.until(
                "the job is in the DLQ",
                () -> api().get(FAILURES + "/failed").encode().contains("unreadable"));
    }

    /** Keeps the ID of the first of two events in the topic {@code event-ids}. */
    private void writeCheckpoint(ClientSession session) throws Exception {
        session.create("streamed", STREAMED_PARTITIONS, Map.of());
        session.create("event-ids", 1, Map.of());
        KafkaProducer<String, String> producer = session.producer(Map.of());
        for (String value : List.of("seen", "unseen")) {
            producer.send(new ProducerRecord<>("streamed", 0, null, value)).get();
        }
        try (EventStream stream = stream("")) {
            String id = stream.take("message", 1).get(0).id();
            assertThat(id).as("an ID that refers to a checkpoint").contains("~");
            producer.send(new ProducerRecord<>("event-ids", id)).get();
        }
    }

    private void checkCheckpoint() {
        try (EventStream stream =
                stream(CommittedReader.read(node.bootstrap(), "event-ids", 1).get(0))) {
            assertThat(stream.take("message", 1).get(0).fields().getString("value"))
                    .isEqualTo("unseen");
        }
    }

    private EventStream stream(String lastId) {
        return new EventStream(node.http() + TOPICS + "streamed/stream?from=earliest", lastId);
    }

    private static void begin(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value)).get();
    }

    private List<JsonObject> receive(String queue) {
        return Await.until(
                        "jobs are received",
                        Await.PATIENCE,
                        () -> api().post(queue + "/receive?max_records=500&wait_ms=1000", "")
                                .getJsonArray("records"),
                        records -> !records.isEmpty())
                .stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static JsonObject receipts(List<JsonObject> jobs) {
        return new JsonObject()
                .put(
                        "receipts",
                        jobs.stream().map(job -> job.getString("receipt")).toList());
    }

    private static String batch(String value) {
        return new JsonObject().put("records", List.of(Map.of("value", value))).encode();
    }

    private SampleApi api() {
        return new SampleApi(node);
    }
}
