package io.millrace.feature.schemas.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.ReplyToken;
import io.millrace.feature.schemas.type.SchemaReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The bytes are those of Confluent's registry, which others read. */
class SchemaEventCodecTest {
    private static final SubjectName ORDERS = SubjectName.of("orders-value");

    private final SchemaEventCodec codec = new SchemaEventCodec();

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? "null"
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private void holds(SchemaEvent event, String key, String value) {
        EncodedEvent encoded = codec.encode(event);
        assertThat(text(encoded.key())).isEqualTo(key);
        assertThat(text(encoded.value())).isEqualTo(value);
        assertThat(codec.decode(encoded.key(), encoded.value())).contains(event);
    }

    @Test
    void writesVersionsAsOthersReadThem() {
        holds(
                new SchemaEvent.VersionWritten(ORDERS, 1, 7, RegistryDriver.content("\"string\""), false),
                "{\"keytype\":\"SCHEMA\",\"subject\":\"orders-value\",\"version\":1,\"magic\":1}",
                "{\"subject\":\"orders-value\",\"version\":1,\"id\":7,\"md5\":\"CV1xzxJVa51eMwrVdbPfXQ==\","
                        + "\"schema\":\"\\\"string\\\"\",\"deleted\":false}");
        holds(
                new SchemaEvent.VersionRemoved(SubjectName.of(":.dev:orders-value"), 3),
                "{\"keytype\":\"SCHEMA\",\"subject\":\":.dev:orders-value\",\"version\":3,\"magic\":1}",
                "null");
    }

    @Test
    void writesWhatIsSaidOfSubjectsAndOfAll() {
        holds(
                new SchemaEvent.SubjectSoftDeleted(ORDERS, 4),
                "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"orders-value\",\"magic\":0}",
                "{\"subject\":\"orders-value\",\"version\":4}");
        holds(
                new SchemaEvent.ConfigSet(SubjectName.REGISTRY, Map.of("compatibilityLevel", "FULL")),
                "{\"keytype\":\"CONFIG\",\"magic\":0}",
                "{\"compatibilityLevel\":\"FULL\"}");
        holds(
                new SchemaEvent.ModeSet(ORDERS, RegistryMode.READONLY),
                "{\"keytype\":\"MODE\",\"subject\":\"orders-value\",\"magic\":0}",
                "{\"subject\":\"orders-value\",\"mode\":\"READONLY\"}");
        holds(
                new SchemaEvent.ContextSet(".dev", true),
                "{\"keytype\":\"CONTEXT\",\"tenant\":\"default\",\"context\":\".dev\",\"magic\":0}",
                "{\"tenant\":\"default\",\"context\":\".dev\"}");
        holds(
                new SchemaEvent.HighestIds(Map.of(".", 12)),
                "{\"keytype\":\"NOOP\",\"magic\":0}",
                "{\"highestIds\":{\".\":12}}");
    }

    @Test
    void readsWhatOlderAndNewerRegistriesWrite() {
        String oddKey = "{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}";
        assertThat(codec.decode(bytes(oddKey), bytes("{\"compatibilityLevel\":\"NONE\"}")))
                .contains(
                        new SchemaEvent.ConfigSet(SubjectName.REGISTRY, Map.of("compatibilityLevel", "NONE"), oddKey));
        assertThat(codec.decode(bytes("{\"keytype\":\"NOOP\",\"magic\":0}"), null))
                .isEmpty();
        assertThat(codec.decode(bytes("{\"keytype\":\"ASSOC\",\"tenant\":\"default\"}"), bytes("{}")))
                .isEmpty();

        SchemaEvent.VersionWritten read = (SchemaEvent.VersionWritten) codec.decode(
                        bytes("{\"magic\":1,\"keytype\":\"SCHEMA\",\"version\":2,\"subject\":\"a\"}"),
                        bytes("{\"subject\":\"a\",\"version\":2,\"id\":9,\"schemaType\":\"JSON\",\"references\":"
                                + "[{\"name\":\"b.json\",\"subject\":\"b\",\"version\":1}],\"schema\":\"{}\",\"deleted\":true,"
                                + "\"schemaTags\":[1]}"))
                .orElseThrow();
        assertThat(read.content().references()).containsExactly(new SchemaReference("b.json", "b", 1));
        assertThat(read.deleted()).isTrue();
        assertThat(text(codec.encode(read).value())).endsWith("\"schemaTags\":[1]}");
    }

    @Test
    void refusesWhatIsNoRecordOfARegistry() {
        for (String key :
                List.of("", "7", "{", "{}", "{\"keytype\":1}", "{\"keytype\":\"SCHEMA\"}", "[".repeat(9_999))) {
            assertThatThrownBy(() -> codec.decode(bytes(key), null)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void removesRecordsThatWereWrittenUnderAnotherFormOfTheirKey() {
        String key = "{\"subject\":\"a\",\"version\":1,\"magic\":1,\"keytype\":\"SCHEMA\"}";
        SchemaEvent old = codec.decode(
                        bytes(key),
                        bytes("{\"subject\":\"a\",\"version\":1,\"id\":3,\"schema\":\"1\",\"deleted\":true}"))
                .orElseThrow();
        SchemaRegistry registry = new SchemaRegistry(HeapBudget.ofThisJvm().account(HeapUse.SCHEMAS), context -> 0);
        registry.apply(old);

        List<String> removed = registry
                .decide(new SchemaCommand.DeleteSubject(SubjectName.of("a"), true), new ReplyToken<>() {}, 0)
                .events()
                .stream()
                .map(codec::encode)
                .filter(record -> record.value() == null)
                .map(record -> text(record.key()))
                .toList();

        assertThat(removed)
                .containsExactly(
                        "{\"keytype\":\"SCHEMA\",\"subject\":\"a\",\"version\":1,\"magic\":1}",
                        key,
                        "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"a\",\"magic\":0}");
    }
}
