package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Share consumers read a topic of which compaction has left one record in 2,000, with gaps within and between its batches. */
@Tag("slow")
class CompactedShareTopicTest {
    private static final List<Long> KEPT = List.of(1_000L, 3_000L, 5_000L, 7_000L, 9_000L, 9_999L, 10_000L);

    private static HttpNode node;
    private static Admin admin;

    @BeforeAll
    static void writeAndCompact(@TempDir Path directory) throws Exception {
        node = HttpNode.start(
                directory,
                "log.cleaner.backoff.ms",
                "100",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "offsets.topic.num.partitions",
                "1");
        admin = Clients.admin(node.bootstrap());
        admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "1048576"))))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of("linger.ms", 100))) {
            for (int offset = 0; offset < 10_000; offset++) {
                var _ = producer.send(
                        new ProducerRecord<>("jobs", offset % 2_000 == 1_000 ? "key-" + offset : "hot", "v"));
            }
            producer.send(new ProducerRecord<>("jobs", "rolls", "x".repeat(1_000_000)))
                    .get();
        }
        awaitCompaction("jobs");
    }

    private static void awaitCompaction(String topic) {
        Await.until(
                "the log is compacted",
                () -> node.http()
                                .send(
                                        "GET",
                                        "/topics/" + topic + "/partitions/0/records?max_bytes=1",
                                        "",
                                        "",
                                        "Accept",
                                        "application/vnd.kafka.binary.v2+json")
                                .array()
                                .getJsonObject(0)
                                .getLong("offset")
                        > 0);
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void writesADeadLetterForARecordThatWasCompactedBeforeItsRejection() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic("prices", 1, (short) 1)
                                .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "1048576")),
                        new NewTopic("dlq.prices", 1, (short) 1)
                                .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                .all()
                .get();
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, "pricing"),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.prices"),
                                AlterConfigOp.OpType.SET))))
                .all()
                .get();
        admin.alterShareGroupOffsets("pricing", Map.of(new TopicPartition("prices", 0), 0L))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of());
                KafkaShareConsumer<String, String> consumer = Clients.shareConsumer(
                        node.bootstrap(), Map.of("group.id", "pricing", "share.acknowledgement.mode", "explicit"))) {
            producer.send(new ProducerRecord<>("prices", "tea", "old")).get();
            consumer.subscribe(List.of("prices"));
            var delivered = Await.until(
                    "the record is delivered",
                    Await.PATIENCE,
                    () -> consumer.poll(Duration.ofMillis(100)),
                    records -> !records.isEmpty());
            for (int i = 0; i < 2; i++) {
                producer.send(new ProducerRecord<>("prices", "tea", "x".repeat(600_000)))
                        .get();
            }
            awaitCompaction("prices");

            consumer.acknowledge(delivered.iterator().next(), AcknowledgeType.REJECT);
            consumer.commitSync();

            Await.untilAsserted(
                    "the DLQ has the record",
                    () -> assertThat(node.http()
                                    .get("/admin/dead-letters/dlq.prices/records")
                                    .body())
                            .contains("Compaction removed this record"));
        }
    }

    @Test
    void continuesAfterCompactionHasRemovedAllThatTheGroupHasReadAhead() throws Exception {
        admin.createTopics(List.of(new NewTopic("quotes", 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "1048576"))))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            for (int offset = 0; offset < 5; offset++) {
                producer.send(new ProducerRecord<>("quotes", "tea", "old")).get();
            }
            Await.until("the first job arrives", () -> receiveOneQuote().equals(List.of(0L)));
            for (String key : List.of("tea", "rolls")) {
                producer.send(new ProducerRecord<>("quotes", key, "x".repeat(600_000)))
                        .get();
            }
        }
        awaitCompaction("quotes");

        Await.untilAsserted(
                "the job after the gap arrives",
                () -> assertThat(receiveOneQuote()).containsExactly(5L));
    }

    private static List<Long> receiveOneQuote() {
        return node
                .http()
                .post("/api/v1/topics/quotes/queues/quoting/receive?max_records=1", "{}")
                .json()
                .getJsonArray("records")
                .stream()
                .map(job -> ((JsonObject) job).getLong("offset"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"record_limit", "batch_optimized"})
    void deliversEachRecordAndEndsWithoutLag(String mode) throws Exception {
        TopicPartition partition = new TopicPartition("jobs", 0);
        admin.alterShareGroupOffsets(mode, Map.of(partition, 0L)).all().get();
        Set<Long> delivered = new TreeSet<>();

        try (KafkaShareConsumer<String, String> consumer = Clients.shareConsumer(
                node.bootstrap(), Map.of("group.id", mode, "share.acquire.mode", mode, "max.poll.records", 1))) {
            consumer.subscribe(List.of("jobs"));
            Await.until("the group has no lag", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> delivered.add(record.offset()));
                return admin
                        .listShareGroupOffsets(Map.of(mode, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(mode)
                        .get()
                        .values()
                        .stream()
                        .anyMatch(offsets -> offsets.lag().equals(Optional.of(0L)));
            });
        }

        assertThat(delivered).containsExactlyElementsOf(KEPT);
    }
}
