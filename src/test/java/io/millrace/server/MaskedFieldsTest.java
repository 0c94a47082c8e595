package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.KnownRoutes;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What somebody sees of a topic who may look at it but not read it. Everybody is anonymous here. */
@TestInstance(Lifecycle.PER_CLASS)
class MaskedFieldsTest {
    private static final String SECRET = "4111222233334444";
    /** It tells figures, for as long as somebody listens. */
    private static final String WITHOUT_END = "/admin/stream";

    private static final Pattern PARAMETER = Pattern.compile("\\{([a-z_]+)}");
    private static final Map<String, String> ASKED = Map.of("topic", "cards", "partition", "0", "group", "readers");
    private static final String[] FORMATS = {"*/*", "json", "binary", "text", "avro", "protobuf", "jsonschema"};

    private final HttpNode node;
    private final HttpProbe http;
    private int records;

    MaskedFieldsTest(@TempDir Path home) throws Exception {
        node = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true");
        http = node.http();
        http.createTopic("cards", 1);
        http.createTopic("mine", 1);
        http.createTopic("bare", 1);
        fill();
        http.send(
                "PATCH",
                "/admin/topics/cards/configs",
                "application/json",
                "{\"configs\":{\"masked.fields\":\"value.card.number,value[\\\"e.mail\\\"],key,headers.token\"}}");
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createAcls(List.of(
                            allow("User:ann", "cards", AclOperation.ALL),
                            allow("User:ann", "bare", AclOperation.ALL),
                            allow("User:ANONYMOUS", "cards", AclOperation.DESCRIBE),
                            allow("User:ANONYMOUS", "bare", AclOperation.DESCRIBE),
                            allow("User:ANONYMOUS", "masked:cards", AclOperation.READ),
                            allow("User:ANONYMOUS", "masked:bare", AclOperation.READ)))
                    .all()
                    .get();
        }
    }

    private static AclBinding allow(String principal, String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private void fill() {
        String json = "{\"card\":{\"number\":\"" + SECRET + "\",\"kind\":\"visa\"},\"e.mail\":\"" + SECRET + "\"}";
        produce(json.getBytes(StandardCharsets.UTF_8));
        produce(json.toUpperCase(java.util.Locale.ROOT).getBytes(StandardCharsets.UTF_8));
        produce(new JsonArray().add(new JsonObject(json)).encode().getBytes(StandardCharsets.UTF_8));
        produce(new JsonArray().add(json).encode().replaceAll("^.|.$", "").getBytes(StandardCharsets.UTF_8));
        produce(json.getBytes(StandardCharsets.UTF_16));
        produce(("number " + SECRET).getBytes(StandardCharsets.UTF_8));
        byte[] digits = SECRET.getBytes(StandardCharsets.UTF_8);
        if (InstalledFeatures.contains("schemas")) {
            produceWithSchemas(digits);
        }
        produce(framed(9_999).put((byte) (digits.length * 2)).put(digits));
    }

    private void produceWithSchemas(byte[] digits) {
        int avro = register(
                "AVRO",
                "{\"type\":\"record\",\"name\":\"P\",\"fields\":[{\"name\":\"card\",\"type\":{\"type\":\"record\",\"name\":\"C\","
                        + "\"fields\":[{\"name\":\"number\",\"type\":\"string\"}]}}]}",
                "cards-value");
        produce(framed(avro).put((byte) (digits.length * 2)).put(digits));
        int protobuf = register(
                "PROTOBUF",
                "syntax = \"proto3\"; message P { C card = 1; message C { string number = 1; } }",
                "proto-value");
        produce(framed(protobuf)
                .put((byte) 0)
                .put((byte) 10)
                .put((byte) (digits.length + 2))
                .put((byte) 10)
                .put((byte) digits.length)
                .put(digits));
    }

    private int register(String type, String schema, String subject) {
        Answer answer = http.post(
                "/subjects/" + subject + "/versions",
                new JsonObject().put("schemaType", type).put("schema", schema).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getInteger("id");
    }

    private static ByteBuffer framed(int id) {
        return ByteBuffer.allocate(64).put((byte) 0).putInt(id);
    }

    private void produce(ByteBuffer filled) {
        byte[] bytes = new byte[filled.flip().remaining()];
        filled.get(bytes);
        produce(bytes);
    }

    private void produce(byte[] value) {
        Base64.Encoder base64 = Base64.getEncoder();
        String secret = base64.encodeToString(SECRET.getBytes(StandardCharsets.UTF_8));
        JsonObject record = new JsonObject()
                .put("key", secret)
                .put("value", base64.encodeToString(value))
                .put(
                        "headers",
                        new JsonArray().add(new JsonObject().put("key", "Token").put("value", secret)));
        Answer answer = http.postKafka(
                "/topics/cards",
                "binary",
                new JsonObject().put("records", new JsonArray().add(record)).encode());
        assertThat(answer.body()).contains("offset").doesNotContain("error_code");
        records++;
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** In any of the forms in which bytes are written. */
    private static void isClean(String what, Answer answer) {
        byte[] secret = SECRET.getBytes(StandardCharsets.UTF_8);
        List<String> inBase64 = IntStream.range(0, 3)
                .mapToObj(at -> Base64.getEncoder().encodeToString(java.util.Arrays.copyOfRange(secret, at, at + 12)))
                .toList();
        assertThat(answer.body())
                .as(what)
                .doesNotContain(SECRET, HexFormat.of().formatHex(secret))
                .doesNotContain(inBase64);
    }

    /** A new route that shows records is asked without a word here. */
    @Test
    void noRouteTellsWhatIsHidden() throws IOException {
        int answered = 0;
        for (String path : questions()) {
            for (String format :
                    path.contains("/records") || path.contains("/stream") ? FORMATS : new String[] {"*/*"}) {
                String accepted = format.equals("*/*") ? format : "application/vnd.kafka." + format + ".v2+json";
                Answer answer = http.send("GET", path, "", "", "Accept", accepted);
                isClean(path + " " + format, answer);
                answered += answer.status() == 200 ? 1 : 0;
            }
        }
        assertThat(answered).as("successful responses").isGreaterThan(InstalledFeatures.contains("search") ? 60 : 35);
    }

    private List<String> questions() throws IOException {
        return KnownRoutes.lines().stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words[1].equals("GET:") && !words[0].equals(WITHOUT_END))
                .flatMap(words -> IntStream.range(0, words[0].contains("{offset}") ? records : 1)
                        .mapToObj(offset -> words[0].replace("{offset}", Integer.toString(offset))))
                .map(path -> PARAMETER.matcher(path).replaceAll(name -> ASKED.getOrDefault(name.group(1), "1")))
                .flatMap(path -> path.endsWith("/search")
                        ? List.of(
                                path,
                                path + "?decode=true&fields=value.card.number,key.a",
                                path + "?export=true",
                                path + "?export=true&decode=true",
                                path + "?export=true&format=csv&fields=value.card,value.card.number")
                                .stream()
                        : List.of(path).stream())
                .toList();
    }

    private Answer search(String parameter, String text) {
        return http.get("/topics/cards/search?" + parameter + "=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
    }

    @Test
    @RequiresFeature("search")
    void theRestIsShown() {
        Answer all = http.get("/topics/cards/search");

        assertThat(all.body()).contains("\\\"number\\\":\\\"***\\\",\\\"kind\\\":\\\"visa\\\"");
        assertThat(all.body().split("event: match", -1)).hasSize(records + 1);
        assertThat(search("filter", "value.card.kind == 'visa'").body().split("event: match", -1))
                .hasSize(3);
        assertThat(http.get("/topics/cards/partitions/0/records/0")
                        .json()
                        .getJsonObject("value")
                        .getString("text"))
                .isEqualTo("{\"card\":{\"number\":\"***\",\"kind\":\"visa\"},\"e.mail\":\"***\"}");
    }

    @Test
    @RequiresFeature("search")
    void noQuestionFindsWhatIsHidden() {
        for (String parameter : List.of("text", "key", "value", "header")) {
            assertThat(search(parameter, SECRET.substring(0, 4)).body())
                    .as(parameter)
                    .doesNotContain("event: match");
        }
        for (String filter : List.of(
                "value_text.contains('4111')",
                "key_text.startsWith('4')",
                "value.exists(f, value[f] == '" + SECRET + "')")) {
            assertThat(search("filter", filter).body()).as(filter).doesNotContain("event: match");
        }
        Answer refused = search("filter", "value.card.number == '" + SECRET + "'");
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body()).contains("The field value.card.number is masked");
    }

    @Test
    void whoReadsOverAnotherWayIsRefused() {
        if (InstalledFeatures.contains("search")) {
            assertThat(http.post("/topics/cards/send?target=mine", "").status()).isEqualTo(403);
        }
        assertThat(http.get("/topics/cards/partitions/0/records").body())
                .contains("User:ANONYMOUS is not authorized to READ topic cards");
        http.postKafka("/consumers/readers", "", "{\"name\":\"one\",\"format\":\"binary\"}");
        assertThat(http.postKafka("/consumers/readers/instances/one/subscription", "", "{\"topics\":[\"cards\"]}")
                        .status())
                .isEqualTo(403);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(new TopicPartition("cards", 0)));
            consumer.seekToBeginning(List.of(new TopicPartition("cards", 0)));
            org.assertj.core.api.Assertions.assertThatThrownBy(() -> consumer.poll(java.time.Duration.ofSeconds(20)))
                    .hasMessageContaining("Not authorized to access topics: [cards]");
        }
    }

    @Test
    @RequiresFeature("search")
    void aTopicThatHidesNothingIsForReadersAlone() throws ExecutionException, InterruptedException {
        assertThat(http.get("/topics/bare/search").status()).isEqualTo(403);
        assertThat(http.get("/topics/bare/search").body())
                .contains("User:ANONYMOUS is not authorized to READ topic bare");
    }
}
