package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.TableReader;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes and checks what version 1.0.0 added: a topic that was restored under another name with its table, an old password, and a queue
 * that started on a compacted log with transactions.
 */
record ReleaseSample(FatJarNode node) {
    private static final String QUEUE = "/api/v1/topics/prices/queues/pricers";

    void write() throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            writeRenamedTopic(session);
            writeOldPassword(session);
            writeQueueOnCompactedLog(session);
        }
    }

    /** Runs within a year of {@link #write} by the broker's clock. */
    void check() throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            assertThat(session.admin().listTopics().names().get())
                    .contains("ledger-old")
                    .doesNotContain("ledger");
            assertThat(CommittedReader.read(node.bootstrap(), "ledger-old", 1)).containsExactly("debit", "credit");
            assertThat(SampleChecks.committed(session, "accounting", "ledger-old"))
                    .isEqualTo(new OffsetAndMetadata(1));
        }
        assertThat(api().get("/admin/users").getJsonArray("users").stream().map(JsonObject.class::cast))
                .filteredOn(user -> user.getString("name").equals("rotated"))
                .singleElement()
                .satisfies(user ->
                        assertThat(user.getLong("old_password_until_ms")).isPositive());
        Await.untilAsserted(
                "only the remaining record is a job",
                () -> assertThat(api().get(QUEUE).getMap())
                        .containsAllEntriesOf(Map.of("waiting", 1, "done", 1, "failed", 0)));
    }

    static void checkTable(TableReader reader) throws Exception {
        assertThat(reader.rows("ledger-old")).hasSize(2);
    }

    private void writeRenamedTopic(ClientSession session) throws Exception {
        session.create("ledger", 1, Map.of("table.enable", "true"));
        api().post("/api/v1/topics/ledger/batch", "{\"records\":[{\"value\":\"debit\"},{\"value\":\"credit\"}]}");
        session.admin()
                .alterConsumerGroupOffsets(
                        "accounting", Map.of(new TopicPartition("ledger", 0), new OffsetAndMetadata(1)))
                .all()
                .get();
        new SampleWriter(node, session).commitTable("ledger");
        session.admin().deleteTopics(List.of("ledger")).all().get();
        api().post("/admin/deleted-topics/ledger/restore?as=ledger-old", "");
        new SampleWriter(node, session).commitTable("ledger-old");
    }

    private void writeOldPassword(ClientSession session) throws Exception {
        session.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "rotated", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), "old-secret")))
                .all()
                .get();
        api().post(
                        "/admin/users/rotated/password",
                        JsonObject.of("password", "new-secret", "keep_old", "365d")
                                .encode());
    }

    /** Leaves the jobs "new", which is done, and "last". */
    private void writeQueueOnCompactedLog(ClientSession session) throws Exception {
        session.create(
                "prices", 1, Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        KafkaProducer<String, String> producer = session.producer(Map.of("transactional.id", "pricer"));
        producer.initTransactions();
        for (String value : List.of("old", "aborted", "new", "last")) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("prices", value.equals("last") ? "tea" : "coffee", value))
                    .get();
            if (value.equals("aborted")) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
            }
            Await.passing(Duration.ofMillis(10)); // Longer than segment.ms.
        }
        Await.until(
                "the log is compacted",
                () -> CommittedReader.read(node.bootstrap(), "prices", 1).equals(List.of("new", "last")));
        JsonObject job = api().post(QUEUE + "/receive?max_records=1&wait_ms=30000", "")
                .getJsonArray("records")
                .getJsonObject(0);
        api().post(
                        QUEUE + "/accept",
                        JsonObject.of("receipts", List.of(job.getString("receipt")))
                                .encode());
    }

    private SampleApi api() {
        return new SampleApi(node);
    }
}
