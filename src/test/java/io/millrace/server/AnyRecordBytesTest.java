package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HostilePayloads;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.OpenApiValidator;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On every consume route, each record arrives as valid JSON or is named in an error. None is skipped. */
class AnyRecordBytesTest {
    private static final Pattern NAMED = Pattern.compile("bytes-0 at offset (\\d+)");
    private static final List<byte[]> PAYLOADS =
            HostilePayloads.of(Seeds.random("AnyRecordBytesTest", 0), Rounds.of("records", 30, 300));

    private static final ObjectMapper STRICT =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static HttpNode node;
    private static HttpProbe http;

    /** The offsets that were delivered or named in an error. */
    private final List<Integer> seen = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir.resolve("node"), "offsets.topic.num.partitions", "1");
        http = node.http();
        http.createTopic("bytes", 1);
        PAYLOADS.add(new byte[] {-1}); // Ends a stream.
        try (var producer = Clients.bytesProducer(node.bootstrap(), Map.of())) {
            for (int i = 0; i < PAYLOADS.size(); i++) {
                byte[] bytes = PAYLOADS.get(i);
                var record = new ProducerRecord<>("bytes", i % 2 == 0 ? bytes : null, i % 2 == 0 ? null : bytes);
                record.headers().add("h\"\n", bytes);
                producer.send(record).get();
            }
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "text", "binary"})
    void partitionReads(String format) {
        readAll(() -> take(
                format,
                http.send(
                        "GET",
                        "/topics/bytes/partitions/0/records?offset=" + seen.size(),
                        "",
                        "",
                        "Accept",
                        "application/vnd.kafka." + format + ".v2+json")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "text", "binary"})
    void consumersWithAutoCommit(String format) {
        String consumer = subscribe(format, JsonObject.of("format", format, "auto.offset.reset", "earliest"));

        readAll(() -> {
            Answer poll = http.get(consumer + "/records");
            take(format, poll);
            if (poll.status() != 200) {
                assertThat(http.get(consumer + "/records").body()).isEqualTo(poll.body());
                assertThat(OpenApiValidator.parse(
                                        http.get(consumer + "/offsets").body())
                                .at("/offsets/0/offset")
                                .asInt())
                        .isLessThan(seen.size());
                http.post(consumer + "/positions", nextOffset());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "text"})
    void topicStreams(String format) {
        readAll(() -> takeEvents(
                format,
                http.send(
                        "GET", "/topics/bytes/stream?format=" + format, "", "", "Last-Event-ID", "0:" + seen.size())));
    }

    @Test
    @RequiresFeature("queues")
    void shareConsumersAreToldOfTheRecordsThatAPollLeftOut() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "share"), List.of(earliest)))
                    .all()
                    .get();
        }
        String consumer = subscribe("share", JsonObject.of("format", "json", "type", "share", "max.poll.records", 50));
        Await.until("records arrive", Await.PATIENCE, () -> {
            take("json", http.get(consumer + "/records"));
            return !seen.isEmpty();
        });

        take("json", http.get(consumer + "/records"));

        assertThat(seen)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 50).boxed().toList());
    }

    private static String subscribe(String group, JsonObject settings) {
        String consumer = "/consumers/" + group + "/instances/c";
        http.post("/consumers/" + group, settings.put("name", "c").encode());
        assertThat(http.post(consumer + "/subscription", "{\"topics\":[\"bytes\"]}")
                        .status())
                .isEqualTo(204);
        return consumer;
    }

    private String nextOffset() {
        return "{\"offsets\":[{\"topic\":\"bytes\",\"partition\":0,\"offset\":" + seen.size() + "}]}";
    }

    private void readAll(Runnable read) {
        while (seen.size() < PAYLOADS.size()) {
            read.run();
            assertThat(seen).isEqualTo(IntStream.range(0, seen.size()).boxed().toList());
        }
    }

    private void take(String format, Answer response) {
        JsonNode body = OpenApiValidator.parse(response.body());
        if (response.status() == 200) {
            body.forEach(record -> takeRecord(format, record));
        } else {
            assertThat(response.status()).as(response.body()).isEqualTo(406);
            takeError(format, body);
        }
    }

    private void takeEvents(String format, Answer response) {
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        OpenApiValidator.eventData(response.body()).map(OpenApiValidator::parse).forEach(event -> {
            if (event.has("message")) {
                takeError(format, event);
            } else {
                takeRecord(format, event);
            }
        });
    }

    private void takeRecord(String format, JsonNode record) {
        int offset = record.get("offset").asInt();
        assertThat(expected(format, offset))
                .as("offset %d", offset)
                .contains(record.get(offset % 2 == 0 ? "key" : "value"));
        seen.add(offset);
    }

    private void takeError(String format, JsonNode error) {
        List<Integer> offsets = NAMED.matcher(error.get("message").asText())
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
        assertThat(offsets)
                .as(error.toString())
                .isNotEmpty()
                .allMatch(offset -> expected(format, offset).isEmpty());
        seen.addAll(offsets);
    }

    /** Returns what a client must receive, or empty if the format cannot represent the record. */
    private static Optional<JsonNode> expected(String format, int offset) {
        byte[] bytes = PAYLOADS.get(offset);
        if (format.equals("binary")) {
            return Optional.of(TextNode.valueOf(Base64.getEncoder().encodeToString(bytes)));
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return Optional.of(
                    format.equals("text")
                            ? TextNode.valueOf(text)
                            : STRICT.readValue(text.replaceFirst("^\uFEFF", ""), JsonNode.class));
        } catch (IOException invalid) {
            return Optional.empty();
        }
    }
}
