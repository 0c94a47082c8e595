package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small input that expands beyond a heap of 256 MB gets an error, and the broker keeps running. */
@Tag("slow")
class HttpOversizeIT {
    private static final String TEXT = "application/vnd.kafka.text.v2+json";

    private static FatJarNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(
                home, Map.of("offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1"));
        node.start();
        http = new HttpProbe(node.http());
        produceCompressed("escaped", List.of("\1".repeat(20_000_000)));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void produceCompressed(String topic, List<String> values) throws Exception {
        http.createTopic(topic, 1);
        try (KafkaProducer<String, String> producer = Clients.producer(
                node.bootstrap(), Map.of("compression.type", "zstd", "max.request.size", "30000000"))) {
            for (var sent : values.stream()
                    .map(value -> producer.send(new ProducerRecord<>(topic, value)))
                    .toList()) {
                sent.get();
            }
        }
    }

    private static String repeated(String element, int count) {
        return "[" + String.join(",", Collections.nCopies(count, element)) + "]";
    }

    @Test
    void rejectsBodiesWithTooManyElements() {
        String objects = repeated("{}", 2_000_000);

        List<Answer> answers = List.of(
                http.post("/admin/topics", "{\"configs\":" + objects + "}"),
                http.postKafka("/topics/escaped", "json", "{\"records\":[{\"value\":1,\"key\":" + objects + "}]}"),
                http.postKafka(
                        "/topics/escaped",
                        "json",
                        "{\"records\":[{\"value\":1,\"headers\":" + repeated("{\"key\":\"a\"}", 600_000) + "}]}"));

        assertThat(answers).extracting(Answer::status).containsOnly(413);
    }

    @Test
    void readNamesARecordWhoseJsonDoesNotFit() {
        Answer answer = http.send("GET", "/topics/escaped/partitions/0/records?offset=0", "", "", "Accept", TEXT);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body()).contains("offset 0", "MILLRACE_HEAP");
    }

    @Test
    void streamEndsAtARecordWhoseJsonDoesNotFit() {
        Answer answer = http.get("/api/v1/topics/escaped/stream?from=earliest");

        assertThat(answer.body()).contains("event: error", "offset 0", "MILLRACE_HEAP");
    }

    @Test
    @RequiresFeature("search")
    void searchPreviewsARecordWhoseJsonDoesNotFit() {
        Answer answer = http.get("/topics/escaped/search?limit=1&max_bytes=100");

        assertThat(answer.body()).contains("event: match");
    }

    @Test
    @RequiresFeature("search")
    void searchDoesNotKeepALargeRecordOfEachPartition() throws Exception {
        int partitions = 32;
        http.createTopic("wide", partitions);
        String value = "a".repeat(10 << 20);
        try (KafkaProducer<String, String> producer = Clients.producer(
                node.bootstrap(), Map.of("compression.type", "zstd", "max.request.size", "30000000"))) {
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(new ProducerRecord<>("wide", partition, null, value))
                        .get();
            }
        }

        for (String order : List.of("oldest", "newest")) {
            assertThat(http.get("/topics/wide/search?max_bytes=100&order=" + order)
                            .body()
                            .lines())
                    .filteredOn("event: match"::equals)
                    .hasSize(partitions);
            assertThat(http.get("/topics/wide/search?text=b&order=" + order).body())
                    .contains("\"records\":" + partitions, "\"reason\":\"end\"");
        }
    }

    @Test
    @RequiresFeature("queues")
    void dlqListsARecordWithTooManyHeadersAndThoseAfterIt() {
        String origin =
                "{\"key\":\"__dlq.errors.topic\",\"value\":\"dA==\"},{\"key\":\"__dlq.errors.partition\",\"value\":\"MA==\"},"
                        + "{\"key\":\"__dlq.errors.offset\",\"value\":\"Nw==\"}]}";
        String many = repeated("{\"key\":\"a\"}", 140_000);
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"dlq.foreign\",\"partitions_count\":1,\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
        for (String record : List.of(
                "{\"value\":\"first\",\"headers\":" + many.replace("]", "," + origin),
                "{\"value\":\"other\",\"headers\":" + many + "}",
                "{\"value\":\"last\",\"headers\":[" + origin)) {
            assertThat(http.postKafka("/topics/dlq.foreign", "json", "{\"records\":[" + record + "]}")
                            .status())
                    .isEqualTo(200);
        }

        Answer listed = Await.until(
                "the DLQ is listed",
                Await.PATIENCE,
                () -> http.get("/admin/dead-letters/dlq.foreign/records"),
                answer -> answer.status() < 500);

        assertThat(listed.status()).as(listed.body()).isEqualTo(200);
        assertThat(listed.json().getJsonArray("records")).hasSize(2);
        assertThat(listed.body()).contains("last").doesNotContain("first");
    }

    @Test
    @RequiresFeature("queues")
    void queueContinuesAfterARecordWithTooManyHeaders() {
        String queue = "/api/v1/topics/headers/queues/headers/";
        http.createTopic("headers", 1);
        http.postKafka(
                "/topics/headers",
                "json",
                "{\"records\":[{\"value\":1,\"headers\":" + repeated("{\"key\":\"a\"}", 140_000) + "},{\"value\":2}]}");

        Answer received = Await.until(
                "a job is received",
                Await.PATIENCE,
                () -> http.post(queue + "receive?max_records=10", ""),
                answer -> answer.status() == 200
                        && !answer.json().getJsonArray("records").isEmpty());

        assertThat(received.json().getJsonArray("records").getJsonObject(0).getLong("offset"))
                .isEqualTo(1);
        Await.until(
                "the DLQ lists the record",
                Await.PATIENCE,
                () -> http.get(queue + "failed"),
                answer -> answer.status() == 200 && answer.body().contains("too many headers to copy"));
    }

    @Test
    @RequiresFeature("queues")
    void sharePollDeliversCompressedRecordsInParts() throws Exception {
        int count = 200;
        produceCompressed("jobs", Collections.nCopies(count, "a".repeat(400_000)));
        http.send(
                "PATCH",
                "/admin/groups/workers/configs",
                "application/json",
                "{\"configs\":{\"share.auto.offset.reset\":\"earliest\"}}");
        http.post("/consumers/workers", "{\"type\":\"share\",\"name\":\"one\",\"format\":\"text\"}");
        http.post("/consumers/workers/instances/one/subscription", "{\"topics\":[\"jobs\"]}");

        Answer first = Await.until(
                "the poll returns records",
                Await.PATIENCE,
                () -> http.send("GET", "/consumers/workers/instances/one/records", "", "", "Accept", TEXT),
                answer -> answer.status() == 200 && !answer.array().isEmpty());
        Answer second =
                http.send("GET", "/consumers/workers/instances/one/records?timeout=30000", "", "", "Accept", TEXT);

        assertThat(first.body().length()).isLessThan(5 << 20);
        assertThat(second.array().getJsonObject(0).getInteger("offset"))
                .isEqualTo(first.array().size());
        assertThat(second.array().getJsonObject(0).getInteger("delivery_count")).isEqualTo(1);
    }
}
