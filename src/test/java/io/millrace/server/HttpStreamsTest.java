package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.SocketStream;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Streams without an end: events that are cut and resumed, WebSockets, and the document that lists everything. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpStreamsTest {
    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpStreamsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir);
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private void produce(String topic, int from, int to) {
        StringBuilder lines = new StringBuilder();
        for (int number = from; number < to; number++) {
            lines.append("{\"key\":")
                    .append(number)
                    .append(",\"value\":")
                    .append(number)
                    .append("}\n");
        }
        Answer answer =
                http.send("POST", "/topics/" + topic, "application/x-ndjson", lines.toString(), "Accept", "*/*");
        assertThat(answer.body().lines()).hasSize(to - from);
    }

    /** Reads events until there are enough, then cuts the connection; returns the id of the last one. */
    private String read(String path, String lastId, int count, List<Integer> values) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(http.uri() + path).toURL().openConnection();
        connection.setReadTimeout((int) Await.PATIENCE.toMillis());
        if (!lastId.isEmpty()) {
            connection.setRequestProperty("Last-Event-ID", lastId);
        }
        String id = lastId;
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            int seen = 0;
            String next = "";
            while (seen < count) {
                String line = lines.readLine();
                if (line.startsWith("id: ")) {
                    next = line.substring("id: ".length());
                } else if (line.startsWith("data: ")) {
                    values.add(Integer.parseInt(new JsonObject(line.substring("data: ".length())).getString("value")));
                    id = next;
                    seen++;
                }
            }
        } finally {
            connection.disconnect();
        }
        return id;
    }

    @Test
    void aClientThatIsCutResumesWithoutLossOrRepeat() throws Exception {
        http.createTopic("followed", 3);
        produce("followed", 0, 300);
        List<Integer> values = new ArrayList<>();

        String id = read("/topics/followed/stream?from=earliest", "", 120, values);
        id = read("/topics/followed/stream?from=earliest", id, 100, values);
        produce("followed", 300, 330);
        read("/topics/followed/stream", id, 110, values);

        assertThat(values).hasSize(330).doesNotHaveDuplicates();
    }

    @Test
    void anEventHoldsJsonOfSeveralLinesWhole() {
        http.createTopic("pretty", 1);
        http.postKafka("/topics/pretty", "json", "{\"records\":[{\"value\":{\n  \"a\": 1,\r\n  \"b\": 2\n}}]}");

        try (EventStream events = new EventStream(http.uri() + "/topics/pretty/stream?from=earliest&format=json", "")) {
            JsonObject record = events.next().fields();

            assertThat(record.getJsonObject("value")).isEqualTo(JsonObject.of("a", 1, "b", 2));
        }
    }

    @Test
    void aWebSocketHearsOfNewRecords() throws Exception {
        http.createTopic("heard", 1);
        Vertx vertx = Vertx.vertx();
        String path = "/topics/heard/stream?from=earliest&format=json";
        try (SocketStream socket = new SocketStream(vertx, http.uri(), path)) {
            produce("heard", 7, 8);
            JsonObject message = socket.next();

            assertThat(message.getString("id")).endsWith(".0:1");
            assertThat(message.getJsonObject("record").getInteger("value")).isEqualTo(7);
        } finally {
            HostedNode.await(vertx.close());
        }
    }

    @Test
    void beginsAtAnOffsetOrATimeAsASearchDoes() throws Exception {
        http.createTopic("placed", 1);
        produce("placed", 0, 5);

        List<Integer> behind = new ArrayList<>();
        read("/topics/placed/stream?from=offset:3", "", 2, behind);
        List<Integer> since = new ArrayList<>();
        read("/topics/placed/stream?from=timestamp:0", "", 5, since);

        assertThat(behind).containsExactly(3, 4);
        assertThat(since).hasSize(5);
    }

    @Test
    void saysWhatIsWrongBeforeTheStreamBegins() {
        http.createTopic("strict", 1);

        assertThat(http.get("/topics/none/stream").errorCode()).isEqualTo(40401);
        assertThat(http.get("/topics/strict/stream?from=somewhere").errorCode()).isEqualTo(40003);
        assertThat(http.get("/topics/strict/stream?from=offset:1&partition=1").errorCode())
                .isEqualTo(40003);
        assertThat(http.send("GET", "/topics/strict/stream", "", "", "Last-Event-ID", "x")
                        .errorCode())
                .isEqualTo(40003);
    }

    @Test
    void rejectsAGroupOnTheRouteWithoutAcknowledgments() {
        http.createTopic("unacknowledged", 1);
        produce("unacknowledged", 0, 3);

        Answer answer = http.get("/topics/unacknowledged/stream?group=unacknowledged&from=earliest");

        assertThat(answer.errorCode()).isEqualTo(40003);
        assertThat(answer.body()).contains("/api/v1/topics/unacknowledged/stream");
        assertThat(http.get("/admin/groups/unacknowledged").status()).isEqualTo(404);
    }

    @Test
    void describesItselfAsOpenApi() {
        JsonObject document = http.get("/openapi.json").json();

        assertThat(document.getString("openapi")).isEqualTo("3.1.0");
        JsonObject paths = document.getJsonObject("paths");
        assertThat(paths.fieldNames())
                .contains("/topics/{topic}", "/consumers/{group}", "/topics/{topic}/stream", "/metrics");
        assertThat(paths.getJsonObject("/topics/{topic}")
                        .getJsonObject("post")
                        .getJsonObject("requestBody")
                        .getJsonObject("content")
                        .fieldNames())
                .contains("application/vnd.kafka.json.v2+json", "application/x-ndjson");
        for (String path : paths.fieldNames()) {
            String plain = path.replaceAll("\\{[a-z_]+}", "0");
            for (String verb : paths.getJsonObject(path).fieldNames()) {
                if (!verb.equals("get") || path.endsWith("stream")) {
                    continue;
                }
                assertThat(http.get(plain).errorCode()).as(path).isNotIn(40400, 40500, 50001);
            }
        }
    }

    @Test
    void everyOperationAndParameterIsDescribed() {
        JsonObject paths = http.get("/openapi.json").json().getJsonObject("paths");

        for (String path : paths.fieldNames()) {
            for (String verb : paths.getJsonObject(path).fieldNames()) {
                JsonObject operation = paths.getJsonObject(path).getJsonObject(verb);
                assertThat(operation.getString("summary")).as(verb + " " + path).isNotBlank();
                operation.getJsonArray("parameters").stream()
                        .map(JsonObject.class::cast)
                        .filter(parameter -> parameter.getString("in").equals("query"))
                        .forEach(parameter -> assertThat(parameter.getString("description"))
                                .as(verb + " " + path + " " + parameter.getString("name"))
                                .isNotBlank());
            }
        }
    }

    /** A value of a schema, as simple as it may be. */
    private static Object sample(JsonObject schema) {
        if (schema.containsKey("enum")) {
            return schema.getJsonArray("enum").getValue(0);
        }
        return switch (schema.getString("type", "")) {
            case "integer" -> 0;
            case "boolean" -> true;
            case "array" -> new JsonArray().add(sample(schema.getJsonObject("items")));
            case "object" -> {
                JsonObject object = new JsonObject();
                JsonObject fields = schema.getJsonObject("properties", new JsonObject());
                fields.fieldNames().forEach(name -> object.put(name, sample(fields.getJsonObject(name))));
                yield object;
            }
            default -> "0";
        };
    }

    @Test
    void everyBodyIsDocumentedAsItIsRead() {
        http.createTopic("0", 1);
        http.postKafka("/consumers/0", "", "{\"name\":\"0\"}");
        JsonObject paths = http.get("/openapi.json").json().getJsonObject("paths");
        int bodies = 0;
        for (String path : paths.fieldNames()) {
            for (String verb : paths.getJsonObject(path).fieldNames()) {
                JsonObject operation = paths.getJsonObject(path).getJsonObject(verb);
                if (!operation.containsKey("requestBody")) {
                    assertThat(verb + " " + path)
                            .matches(
                                    "(get|head|delete) .*|post .*/(drain|empty|abort|restore|retire|send|retry|receive|test|backups)");
                    continue;
                }
                JsonObject content = operation.getJsonObject("requestBody").getJsonObject("content");
                String mediaType = content.fieldNames().iterator().next();
                JsonObject schema = content.getJsonObject(mediaType).getJsonObject("schema");
                boolean planned = operation.getJsonArray("parameters").encode().contains("dry_run");
                String target = path.replace("{broker}", "1").replaceAll("\\{[a-z_]+}", "0");
                Answer answer = http.send(
                        verb.toUpperCase(Locale.ROOT),
                        target + (planned ? "?dry_run=true" : ""),
                        mediaType,
                        Json.encode(sample(schema)),
                        "Accept",
                        "*/*");
                assertThat(answer.errorCode()).as(path + ": " + answer.body()).isNotIn(40001, 40002, 40400, 50001);
                bodies++;
            }
        }
        assertThat(bodies).isGreaterThan(15);
        http.delete("/consumers/0/instances/0");
    }

    @Test
    void aGroupsStreamDoesNotWaitForItsOwnSessionAfterARestart(@TempDir Path data) throws Exception {
        String[] settings = {
            "group.consumer.max.session.timeout.ms",
            "600000",
            "group.consumer.session.timeout.ms",
            "600000",
            "offsets.topic.num.partitions",
            "1"
        };
        String path = "/api/v1/topics/kept/stream?group=kept";
        HttpNode first = HttpNode.start(data, settings);
        first.http().createTopic("kept", 1);
        first.http().produceNumbers("kept", 0, 1);
        try (EventStream stream = new EventStream(first.http().uri() + path, "");
                first) {
            stream.take("message", 1);
        }

        try (HttpNode second = HttpNode.start(data, settings);
                EventStream stream = new EventStream(second.http().uri() + path, "")) {
            assertThat(stream.take("message", 1).get(0).fields().getLong("offset"))
                    .isZero();
        }
    }

    @Test
    void streamsAddedPartitionsFromTheirBeginning() throws Exception {
        http.createTopic("grown", 1);
        produce("grown", 0, 1);
        try (EventStream live = new EventStream(http.uri() + "/topics/grown/stream?from=earliest", "");
                Admin admin = Clients.admin(node.bootstrap())) {
            String id = live.next().id();

            admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            produce("grown", 1, 31);

            assertThat(live.take("message", 30))
                    .extracting(event -> event.fields().getInteger("partition"))
                    .containsOnly(0, 1, 2);
            List<Integer> resumed = new ArrayList<>();
            read("/topics/grown/stream", id, 30, resumed);
            assertThat(resumed).doesNotHaveDuplicates().doesNotContain(0);
        }
    }

    @Test
    void aReadWithoutAConsumerPassesAbortedRecords() throws Exception {
        http.createTopic("aborted", 1);
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "aborted"))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int count = 0; count < 3; count++) {
                producer.send(new ProducerRecord<>("aborted", "x".repeat(200_000)))
                        .get();
            }
            producer.abortTransaction();
        }
        Await.until(
                "the marker is written",
                () -> http.get("/topics/aborted/partitions/0/offsets").json().getLong("end_offset") == 4);
        produce("aborted", 7, 8);

        Answer page = http.get(
                "/topics/aborted/partitions/0/records?offset=0&isolation_level=read_committed&max_bytes=1000&timeout=30000");

        assertThat(page.array())
                .singleElement()
                .isInstanceOfSatisfying(
                        JsonObject.class,
                        record -> assertThat(record.getLong("offset")).isEqualTo(4));
    }
}
