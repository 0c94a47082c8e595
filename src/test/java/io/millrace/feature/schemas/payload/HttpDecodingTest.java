package io.millrace.feature.schemas.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.CommandRunner;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Records with schemas, as people and programs see them over HTTP. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpDecodingTest {
    private static final String ORDER =
            "{\"type\":\"record\",\"name\":\"Order\",\"namespace\":\"com.shop\",\"fields\":["
                    + "{\"name\":\"id\",\"type\":\"long\"},{\"name\":\"customer\",\"type\":{\"type\":\"record\",\"name\":\"Customer\","
                    + "\"fields\":[{\"name\":\"id\",\"type\":\"string\"}]}},{\"name\":\"note\",\"type\":[\"null\",\"string\"]}]}";

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpDecodingTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir.resolve("node"));
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private int register(String subject, String type, String schema) {
        Answer answer = http.post(
                "/subjects/" + subject + "/versions",
                new JsonObject().put("schemaType", type).put("schema", schema).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getInteger("id");
    }

    private static String framed(int id, int... bytes) {
        ByteBuffer payload = ByteBuffer.allocate(5 + bytes.length).put((byte) 0).putInt(id);
        for (int each : bytes) {
            payload.put((byte) each);
        }
        return Base64.getEncoder().encodeToString(payload.array());
    }

    private void produce(String topic, String value) {
        Answer answer = http.postKafka("/topics/" + topic, "binary", "{\"records\":[{\"value\":\"" + value + "\"}]}");
        assertThat(answer.body()).contains("offset").doesNotContain("error_code");
    }

    private static List<JsonObject> matches(Answer stream) {
        return stream.body()
                .lines()
                .filter(line -> line.startsWith("data: "))
                .map(line -> new JsonObject(line.substring(6)))
                .filter(event -> event.containsKey("offset"))
                .toList();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Test
    @RequiresFeature("search")
    void avroIsFoundAndShownAsJson() {
        http.createTopic("orders", 1);
        int id = register("orders-value", "AVRO", ORDER);
        produce("orders", framed(id, 14, 4, 'c', '1', 0));
        produce("orders", framed(id, 16, 4, 'c', '2', 2, 4, 'h', 'i'));

        List<JsonObject> found =
                matches(http.get("/topics/orders/search?decode=true&filter=" + encoded("value.customer.id == 'c2'")));
        JsonObject one =
                http.get("/topics/orders/partitions/0/records/0?decode=true").json();
        JsonObject plain = http.get("/topics/orders/partitions/0/records/0").json();

        assertThat(found).hasSize(1);
        assertThat(found.get(0).getJsonObject("value").getString("text"))
                .isEqualTo("{\"id\":8,\"customer\":{\"id\":\"c2\"},\"note\":\"hi\"}");
        assertThat(one.getJsonObject("value"))
                .isEqualTo(new JsonObject()
                        .put("format", "json")
                        .put("size", 10)
                        .put("text", "{\"id\":7,\"customer\":{\"id\":\"c1\"},\"note\":null}")
                        .put(
                                "schema",
                                new JsonObject()
                                        .put("id", id)
                                        .put("type", "AVRO")
                                        .put("name", "com.shop.Order")));
        assertThat(plain.getJsonObject("value").getString("format")).isEqualTo("binary");
        assertThat(matches(http.get("/topics/orders/search?decode=true&value=c1")))
                .hasSize(1);
    }

    /** Each byte of a hash is a character of its own, the one of 0x7F too. */
    @Test
    @RequiresFeature("search")
    void aHashMayHaveAnyByte() {
        http.createTopic("hashed", 1);
        int id = register(
                "hashed-value",
                "AVRO",
                "{\"type\":\"record\",\"name\":\"File\",\"fields\":[{\"name\":\"size\",\"type\":\"long\"},"
                        + "{\"name\":\"hash\",\"type\":{\"type\":\"fixed\",\"name\":\"Hash\",\"size\":4}}]}");
        produce("hashed", framed(id, 14, 0x7f, 0, 0x1b, 0xff));

        List<JsonObject> found =
                matches(http.get("/topics/hashed/search?decode=true&filter=" + encoded("value.size == 7")));

        assertThat(found).hasSize(1);
        assertThat(found.get(0).getJsonObject("value").getString("format")).isEqualTo("json");
        assertThat(new JsonObject(found.get(0).getJsonObject("value").getString("text")).getString("hash"))
                .isEqualTo("\u007f\u0000\u001b\u00ff");
    }

    @Test
    @RequiresFeature("search")
    void integersThatBeginLikeTheIdOfASchemaAreIntegers() {
        http.createTopic("seconds", 1);
        int id = register("seconds-value", "AVRO", ORDER);
        long number = ((long) id << 24) + 0x66d460;
        String bytes = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(8).putLong(number).array());
        http.postKafka(
                "/topics/seconds",
                "binary",
                "{\"records\":[{\"key\":\"" + bytes + "\",\"value\":\"" + framed(id, 14, 4, 'c', '1', 0) + "\"}]}");

        List<JsonObject> found =
                matches(http.get("/topics/seconds/search?decode=true&filter=" + encoded("key == " + number)));
        Answer read = http.send(
                "GET",
                "/topics/seconds/partitions/0/records?offset=0",
                "",
                "",
                "Accept",
                "application/vnd.kafka.avro.v2+json");

        assertThat(found).hasSize(1);
        assertThat(found.get(0).getJsonObject("key").containsKey("schema")).isFalse();
        assertThat(read.array().getJsonObject(0).getLong("key")).as(read.body()).isEqualTo(number);
    }

    @Test
    @RequiresFeature("search")
    void protobufIsFoundAndShownAsJson() {
        http.createTopic("visits", 1);
        int id = register(
                "visits-value",
                "PROTOBUF",
                "syntax = \"proto3\"; package web; message Visit { string page = 1; int64 user_id = 2; }");
        produce("visits", framed(id, 0, 10, 1, 'x', 16, 7));

        List<JsonObject> found =
                matches(http.get("/topics/visits/search?decode=true&filter=" + encoded("value.user_id == 7")));

        assertThat(found).hasSize(1);
        assertThat(found.get(0).getJsonObject("value").getString("text")).isEqualTo("{\"page\":\"x\",\"user_id\":7}");
    }

    @Test
    @RequiresFeature("search")
    void whatHasNoSchemaSaysSo() {
        http.createTopic("strange", 1);
        int id = register("strange-value", "AVRO", ORDER);
        produce("strange", framed(99_999, 0, 10, 1, 'x', 16, 7));
        produce("strange", framed(id, 14));
        produce("strange", "AAAAAAAAAAs=");

        List<JsonObject> found = matches(http.get("/topics/strange/search?decode=true&order=oldest"));

        assertThat(found).hasSize(3);
        JsonObject unknown = found.get(0).getJsonObject("value");
        assertThat(unknown.getString("text")).isEqualTo("{\"1\":\"x\",\"2\":7}");
        assertThat(unknown.getJsonObject("schema").getString("problem"))
                .contains("99999 was not found in the registry");
        JsonObject broken = found.get(1).getJsonObject("value");
        assertThat(broken.getString("format")).isEqualTo("binary");
        assertThat(broken.getJsonObject("schema").getString("problem"))
                .contains("com.shop.Order")
                .contains("at customer.id");
        assertThat(found.get(2).getJsonObject("value").getString("format")).isEqualTo("int64");
        assertThat(found.get(2).getJsonObject("value").containsKey("schema")).isFalse();
    }

    private Answer send(String topic, String format, String body) {
        return http.postKafka("/topics/" + topic, format, body);
    }

    @Test
    @RequiresFeature("search")
    void programsWriteAndReadByTheLatestSchema() {
        http.createTopic("sales", 1);
        int id = register("sales-value", "AVRO", ORDER);
        String record = "{\"id\":7,\"customer\":{\"id\":\"c1\"},\"note\":{\"string\":\"hi\"}}";

        Answer sent = send("sales", "avro", "{\"records\":[{\"key\":\"k 1\",\"value\":" + record + "}]}");
        Answer read = http.send(
                "GET",
                "/topics/sales/partitions/0/records?offset=0",
                "",
                "",
                "Accept",
                "application/vnd.kafka.avro.v2+json");

        assertThat(sent.json().getInteger("value_schema_id")).as(sent.body()).isEqualTo(id);
        assertThat(read.mediaType()).startsWith("application/vnd.kafka.avro.v2+json");
        assertThat(read.array().getJsonObject(0).getJsonObject("value")).isEqualTo(new JsonObject(record));
        assertThat(read.array().getJsonObject(0).getString("key")).isEqualTo("k 1");
        assertThat(http.get("/topics/sales/partitions/0/records/0")
                        .json()
                        .getJsonObject("key")
                        .getString("text"))
                .isEqualTo("k 1");
    }

    @Test
    @RequiresFeature("search")
    void aSchemaMayComeWithTheRecords() {
        http.createTopic("pages", 1);
        String schema = "syntax = \"proto3\"; message Page { string url = 1; int64 visits = 2; }";
        String body = new JsonObject()
                .put("value_schema", schema)
                .put(
                        "records",
                        List.of(new JsonObject()
                                .put("value", new JsonObject().put("url", "/a").put("visits", "5"))))
                .encode();

        Answer first = send("pages", "protobuf", body);
        Answer second = send("pages", "protobuf", body);

        int id = first.json().getInteger("value_schema_id");
        assertThat(second.json().getInteger("value_schema_id")).isEqualTo(id);
        assertThat(http.get("/subjects/pages-value/versions").array()).hasSize(1);
        assertThat(matches(http.get("/topics/pages/search?decode=true&order=oldest")))
                .extracting(match -> match.getJsonObject("value").getString("text"))
                .containsOnly("{\"url\":\"/a\",\"visits\":5}");
    }

    @Test
    void aSchemaThatTheRegistryRefusesIsRefusedInItsWords() {
        http.createTopic("firm", 1);
        assertThat(send("firm", "avro", "{\"value_schema\":\"\\\"int\\\"\",\"records\":[{\"value\":1}]}")
                        .status())
                .isEqualTo(200);

        Answer other = send("firm", "avro", "{\"value_schema\":\"\\\"string\\\"\",\"records\":[{\"value\":\"a\"}]}");
        Answer broken = send("firm", "avro", "{\"value_schema\":\"\\\"Nobody\\\"\",\"records\":[{\"value\":1}]}");

        assertThat(other.status()).as(other.body()).isEqualTo(409);
        assertThat(other.json().getString("message")).contains("firm-value");
        assertThat(broken.status()).as(broken.body()).isEqualTo(422);
        assertThat(broken.json().getString("message")).contains("Invalid AVRO schema");
    }

    @Test
    @RequiresFeature("search")
    void whatDoesNotFitIsRefusedWithItsPlace() {
        http.createTopic("strict", 1);
        assertThat(send("strict", "jsonschema", "{\"records\":[{\"value\":5}]}")
                        .json()
                        .getString("message"))
                .contains("strict-value has no schema to encode");
        register(
                "strict-value",
                "JSON",
                "{\"type\":\"object\",\"properties\":{\"count\":{\"type\":\"integer\",\"minimum\":1}}}");

        Answer good = send("strict", "jsonschema", "{\"records\":[{\"value\":{\"count\":1}}]}");
        Answer bad =
                send("strict", "jsonschema", "{\"records\":[{\"value\":{\"count\":1}},{\"value\":{\"count\":0}}]}");

        assertThat(good.status()).isEqualTo(200);
        assertThat(bad.status()).isEqualTo(422);
        assertThat(bad.json().getString("message"))
                .contains("In records[1], value")
                .contains("at /count");
        assertThat(matches(http.get("/topics/strict/search?decode=true"))).hasSize(1);
    }

    @Test
    void consumersReadDecodedRecords() {
        http.createTopic("read", 1);
        register("read-value", "AVRO", "\"string\"");
        send("read", "avro", "{\"records\":[{\"value\":\"one\"},{\"value\":\"two\"}]}");
        String consumer = "/consumers/readers/instances/c1";
        http.postKafka(
                "/consumers/readers", "", "{\"name\":\"c1\",\"format\":\"avro\",\"auto.offset.reset\":\"earliest\"}");
        http.postKafka(consumer + "/assignments", "", "{\"partitions\":[{\"topic\":\"read\",\"partition\":0}]}");
        http.postKafka(
                consumer + "/positions/beginning", "", "{\"partitions\":[{\"topic\":\"read\",\"partition\":0}]}");

        Answer records = http.send(
                "GET", consumer + "/records?timeout=5000", "", "", "Accept", "application/vnd.kafka.avro.v2+json");

        assertThat(records.body()).contains("\"value\":\"one\"").contains("\"value\":\"two\"");
    }

    private CapturedConsole command(int exitCode, String input, String... args) {
        CapturedConsole captured = new CapturedConsole(input);
        CommandRunner runner = captured.runner();
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--http", http.uri().getAuthority(), "--bootstrap-server", node.bootstrap()));
        assertThat(runner.run(all.toArray(String[]::new))).as(captured.err()).isEqualTo(exitCode);
        return captured;
    }

    @Test
    void commandsWriteAndReadBySchema() {
        http.createTopic("typed", 1);
        String lines = "k1={\"id\":1,\"customer\":{\"id\":\"c1\"}}\nk2=null\nk3={\"id\":\"x\"}\n";
        String[] produce = {"produce", "typed", "--encode", "--key-separator", "=", "--null-marker", "null"};

        CapturedConsole early = command(1, lines, produce);
        register("typed-value", "AVRO", ORDER);
        CapturedConsole wrong = command(1, lines, produce);
        CapturedConsole read = command(0, "", "consume", "typed", "--decode", "--print", "key");

        assertThat(early.err()).contains("Subject typed-value has no schema");
        assertThat(wrong.err()).contains("cannot serialize {\"id\":\"x\"}", "at id", "were not produced");
        assertThat(read.out().lines())
                .containsExactly("k1\t{\"id\":1,\"customer\":{\"id\":\"c1\"},\"note\":null}", "k2\tnull");
    }

    @Test
    @RequiresFeature("search")
    void barePayloadsAreShownByTheSchemaOfTheirTopic() {
        http.createTopic("bare", 1);
        register(
                "bare-file",
                "PROTOBUF",
                "syntax = \"proto3\"; message Order { int32 id = 1; string city = 2; } message Other { string x = 1; }");
        produce("bare", Base64.getEncoder().encodeToString(new byte[] {8, 7, 18, 4, 'O', 's', 'l', 'o'}));
        produce("bare", Base64.getEncoder().encodeToString(new byte[] {8, 8, 18, 4, 'L', 'y', 'o', 'n'}));
        Answer set = http.send(
                "PATCH",
                "/admin/topics/bare/configs",
                "application/json",
                "{\"configs\":{\"value.schema.subject\":\"bare-file\"}}",
                "Accept",
                "application/json");
        assertThat(set.status()).as(set.body()).isEqualTo(200);

        List<JsonObject> found =
                matches(http.get("/topics/bare/search?decode=true&filter=" + encoded("value.city == 'Oslo'")));
        JsonObject one =
                http.get("/topics/bare/partitions/0/records/1?decode=true").json();

        assertThat(found).hasSize(1);
        assertThat(found.get(0).getJsonObject("value").getString("text")).isEqualTo("{\"id\":7,\"city\":\"Oslo\"}");
        assertThat(one.getJsonObject("value").getString("text")).isEqualTo("{\"id\":8,\"city\":\"Lyon\"}");
    }

    @Test
    @RequiresFeature("search")
    void aTopicThatNamesItsSubjectIsWrittenWithoutSchemaIds() {
        int id = register("plain-file", "PROTOBUF", "syntax = \"proto3\"; message Order { int32 id = 1; }");
        http.post("/admin/topics", """
                {"topic_name": "plain", "partitions_count": 1, "configs": {"value.schema.subject": "plain-file"}}""");

        http.postKafka("/topics/plain?topic_schemas=true", "protobuf", "{\"records\":[{\"value\":{\"id\":7}}]}");
        command(0, "{\"id\":9}", "produce", "plain", "--encode");
        http.postKafka(
                "/topics/plain", "protobuf", "{\"value_schema_id\":" + id + ",\"records\":[{\"value\":{\"id\":900}}]}");

        assertThat(matches(http.get("/topics/plain/search?order=oldest")))
                .extracting(match -> match.getJsonObject("value").getString("text"))
                .containsExactly("0807", "0809", "00" + HexFormat.of().toHexDigits(id) + "00088407");
        assertThat(command(0, "", "consume", "plain", "--decode").out().lines())
                .containsExactly("{\"id\":7}", "{\"id\":9}", "{\"id\":900}");
    }

    @Test
    void aProgramReadsWhatItHasEncodedInATopicThatNamesItsSubject() {
        register("named-value", "PROTOBUF", "syntax = \"proto3\"; message Order { int32 id = 1; }");
        http.post("/admin/topics", """
                {"topic_name": "named", "partitions_count": 1, "configs": {"value.schema.subject": "named-value"}}""");

        http.postKafka("/topics/named", "protobuf", "{\"records\":[{\"value\":{\"id\":7}}]}");
        http.post("/api/v1/topics/named/records?encode=true", "{\"id\":8}");

        assertThat(http.send(
                                "GET",
                                "/topics/named/partitions/0/records?offset=0",
                                "",
                                "",
                                "Accept",
                                "application/vnd.kafka.protobuf.v2+json")
                        .body())
                .contains("\"value\":{\"id\":7}", "\"value\":{\"id\":8}");
    }
}
