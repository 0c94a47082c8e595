package io.millrace.feature.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.millrace.worlds.Furnishing;
import io.millrace.worlds.World;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tables and masked topics in two worlds that differ only in record values and schemas that the caller may not see. The caller must get the same
 * responses from both.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DerivedDataWorldsTest {
    private static final String CATALOG = "/iceberg/v1/namespaces/";
    private static final List<String> SECRETS = List.of("rumpelstiltskin", "nebuchadnezzars");
    private static final int MASKED_RECORDS = 7;

    /** Times, random IDs, and the sizes of compressed files. */
    private static final Pattern VARYING = Pattern.compile(
            "\"(?:[a-z_]*(?:_ms|timestamp|bytes)|[a-z-]*files-size|millrace.topic.id|crc)\":\"?[\\w-]+|[0-9a-f]{8}-[0-9a-f-]{27}|\\d{16}");

    private final List<World> worlds = new ArrayList<>();

    DerivedDataWorldsTest(@TempDir Path home) throws Exception {
        for (String secret : SECRETS) {
            World world = new World(home.resolve("world" + worlds.size()));
            worlds.add(world);
            furnish(world, secret);
        }
        table(worlds.get(0), "secret", Map.of());
    }

    @AfterAll
    void stop() {
        worlds.forEach(World::close);
    }

    private static void furnish(World world, String secret) throws Exception {
        world.operator()
                .alterUserScramCredentials(List.of(Furnishing.user(World.CALLER), Furnishing.user(World.OPERATOR)))
                .all()
                .get();
        world.operator()
                .createAcls(List.of(
                        allow("seen", AclOperation.DESCRIBE),
                        allow("mine", AclOperation.ALL),
                        allow("named", AclOperation.ALL),
                        allow("open", AclOperation.READ),
                        allow("cards", AclOperation.DESCRIBE),
                        allow("masked:cards", AclOperation.READ)))
                .all()
                .get();
        String numbers = "{\"type\":\"object\",\"properties\":{\"amount\":{\"type\":\"integer\"}}}";
        byte[] mismatch = ("{\"amount\":\"" + secret + "\"}").getBytes(UTF_8);
        int hidden = register(
                world,
                "secret-value",
                "JSON",
                "{\"type\":\"object\",\"properties\":{\"" + secret + "\":{\"type\":\"string\"}}}");
        table(world, "seen", Map.of(), WireFormat.withId(register(world, "seen-value", "JSON", numbers), mismatch));
        table(world, "open", Map.of(), WireFormat.withId(register(world, "open-value", "JSON", numbers), mismatch));
        table(world, "mine", Map.of(), WireFormat.withId(hidden, "{}".getBytes(UTF_8)));
        table(world, "named", Map.of("value.schema.subject", "secret-value"));

        byte[] text = secret.getBytes(UTF_8);
        byte[] json = ("{\"card\":{\"number\":\"" + secret + "\"}}").getBytes(UTF_8);
        byte[] card = field(1, text);
        byte[] any = concat(field(1, "type.googleapis.com/Unknown".getBytes(UTF_8)), field(2, card));
        int hiddenProtobuf = register(
                world,
                "secret-proto",
                "PROTOBUF",
                "syntax = \"proto3\"; message P { C card = 1; message C { string number = 1; } }");
        int hiddenAvro = register(
                world,
                "secret-avro",
                "AVRO",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"card\",\"type\":\"string\"}]}");
        int withAny = register(
                world,
                "cards-value",
                "PROTOBUF",
                "syntax = \"proto3\"; import \"google/protobuf/any.proto\"; message P { google.protobuf.Any card = 1; }");
        byte[] first = {0};
        table(
                world,
                "cards",
                Map.of("masked.fields", "value.card.number"),
                WireFormat.withId(hiddenProtobuf, concat(first, field(1, card))),
                WireFormat.withId(9_999, concat(first, field(1, card))),
                WireFormat.withId(hiddenAvro, concat(new byte[] {(byte) (2 * text.length)}, text)),
                WireFormat.withId(hidden, json),
                WireFormat.withId(withAny, concat(first, field(1, any))),
                WireFormat.withId(withAny, concat(new byte[] {2, 9}, field(1, card))),
                json);
    }

    /** A length-delimited Protobuf field. */
    private static byte[] field(int number, byte[] value) {
        return concat(new byte[] {(byte) (number << 3 | 2), (byte) value.length}, value);
    }

    private static byte[] concat(byte[] one, byte[] other) {
        return ByteBuffer.allocate(one.length + other.length)
                .put(one)
                .put(other)
                .array();
    }

    private static AclBinding allow(String topic, AclOperation operation) {
        return Furnishing.rule(ResourceType.TOPIC, topic, PatternType.LITERAL, operation, AclPermissionType.ALLOW);
    }

    private static int register(World world, String subject, String type, String schema) {
        return succeeded(send(
                        world,
                        World.OPERATOR,
                        "POST",
                        "/subjects/" + subject + "/versions",
                        "application/json",
                        new JsonObject()
                                .put("schemaType", type)
                                .put("schema", schema)
                                .encode()))
                .json()
                .getInteger("id");
    }

    private static void table(World world, String topic, Map<String, String> more, byte[]... values) throws Exception {
        Map<String, String> configs = new HashMap<>(more);
        configs.putAll(Map.of("table.enable", "true", "table.load.timeout.ms", "60000"));
        world.operator()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
        succeeded(get(
                world, World.OPERATOR, CATALOG + "topics/tables/" + topic)); // Both worlds start from the empty table.
        JsonArray records = new JsonArray();
        Stream.of(values)
                .forEach(value -> records.add(
                        new JsonObject().put("value", Base64.getEncoder().encodeToString(value))));
        if (!records.isEmpty()) {
            succeeded(send(
                    world,
                    World.OPERATOR,
                    "POST",
                    "/topics/" + topic,
                    "application/vnd.kafka.binary.v2+json",
                    new JsonObject().put("records", records).encode()));
        }
        succeeded(get(world, World.OPERATOR, CATALOG + "topics/tables/" + topic));
    }

    private static Answer succeeded(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer;
    }

    private static Answer get(World world, String user, String path) {
        return send(world, user, "GET", path, "", "");
    }

    private static Answer send(World world, String user, String method, String path, String mediaType, String body) {
        String credentials = Base64.getEncoder().encodeToString((user + ":" + World.PASSWORD).getBytes(UTF_8));
        return world.node().http().send(method, path, mediaType, body, "Authorization", "Basic " + credentials);
    }

    private void assertSameInBoth(String path) {
        List<String> responses = worlds.stream()
                .map(world -> get(world, World.CALLER, path))
                .map(answer ->
                        answer.status() + " " + VARYING.matcher(answer.body()).replaceAll("X"))
                .toList();
        assertThat(responses.get(0)).as(path).isEqualTo(responses.get(1)).doesNotContain(SECRETS);
    }

    @Test
    void tablesRevealNeitherRecordsNorSchemas() {
        List.of("/admin/tables", CATALOG + "topics/tables", CATALOG + "rejected/tables")
                .forEach(this::assertSameInBoth);
        for (String topic : List.of("seen", "mine", "named", "cards", "secret")) {
            assertSameInBoth("/admin/tables/" + topic);
            for (String table : List.of(
                    "topics/tables/" + topic, "topics/tables/" + topic + "_rejected", "rejected/tables/" + topic)) {
                assertSameInBoth(CATALOG + table);
                assertSameInBoth(CATALOG + table + "/credentials");
            }
        }
    }

    @Test
    void usersWithThePermissionsSeeReasonsAndColumns() {
        World world = worlds.get(0);

        assertThat(get(world, World.CALLER, "/admin/tables/open").body()).contains(SECRETS.get(0));
        assertThat(get(world, World.CALLER, CATALOG + "topics/tables/open").body())
                .contains("amount");
        assertThat(get(world, World.CALLER, "/admin/tables/seen").body()).contains("amount", "\"reasons_hidden\":true");
        assertThat(get(world, World.OPERATOR, "/admin/tables/mine").body()).contains(SECRETS.get(0));
        assertThat(get(world, World.OPERATOR, "/admin/tables/named").body()).contains(SECRETS.get(0));
    }

    @Test
    @RequiresFeature("search")
    void masksHideWholeWhatCannotBeDecoded() {
        for (int offset = 0; offset < MASKED_RECORDS; offset++) {
            String record = "/topics/cards/partitions/0/records/" + offset;
            assertSameInBoth(record);
            assertSameInBoth(record + "?decode=true");
            assertThat(succeeded(get(worlds.get(0), World.CALLER, record)).body())
                    .contains("***");
        }
        for (String query : List.of(
                "",
                "decode=true",
                "export=true",
                "export=true&decode=true",
                "export=true&format=csv&fields=value.card")) {
            assertThat(succeeded(get(worlds.get(0), World.CALLER, "/topics/cards/search?" + query))
                            .body())
                    .as(query)
                    .doesNotContain(SECRETS);
        }
        assertThat(get(worlds.get(0), World.CALLER, "/topics/cards/search?text=rumpel")
                        .body())
                .doesNotContain("event: match");
    }
}
