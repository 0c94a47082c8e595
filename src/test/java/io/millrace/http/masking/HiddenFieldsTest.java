package io.millrace.http.masking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.millrace.common.text.FieldNames;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenFieldsTest {
    private static final String SECRET = "4111-secret";
    private static final List<String> NAMES = List.of("card", "a", "b.c", "first name", "Ä_ü", "", "x-1", "\"q\"");

    private static HiddenFields hidden(String setting) {
        return HiddenFields.of(FieldNames.read(setting).orElseThrow());
    }

    private static String value(String setting, String value) {
        ByteBuffer shown = hidden(setting).value(plain(ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8))));
        return StandardCharsets.UTF_8.decode(Objects.requireNonNull(shown)).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value.card                | {"card":"4111","n":1.50}               | {"card":"***","n":1.50}
            value.card                | {"card":{"no":"4111"}}                 | {"card":"***"}
            value.card                | {"a":1,"CARD":4111,"c_ard":[4111]}     | {"a":1,"CARD":"***","c_ard":"***"}
            value.card                | {"card":1,"card":4111}                 | {"card":"***","card":"***"}
            value.card                | {"c\\u0061rd":4111}                     | {"card":"***"}
            value.card                | [{"card":4111},[{"card":4111}]]        | [{"card":"***"},[{"card":"***"}]]
            value.p.mail              | {"p":[{"mail":"4111"},{"x":null}]}     | {"p":[{"mail":"***"},{"x":null}]}
            value.p.mail              | {"p":"{\\"mail\\":\\"4111\\"}","q":"m"}    | {"p":"***","q":"m"}
            value.p.mail              | {"p.mail":4111,"mail":2}               | {"p.mail":"***","mail":2}
            value["p.mail"]           | {"p":{"mail":4111},"mail":2}           | {"p":{"mail":"***"},"mail":2}
            value.card                | "{\\"card\\":4111}"                      | ***
            value.card                | card=4111                              | ***
            value.card                | {"n":1} {"card":4111}                  | ***
            value.card                | {"n":1,"card":4111                     | ***
            value                     | {"n":4111}                             | ***
            value.a.b,value.a.c       | {"a":{"b":1,"c":2,"d":3}}              | {"a":{"b":"***","c":"***","d":3}}
            value.card?               | {"card":1,"card.no":2}                 | {"card":"***","card.no":"***"}
            value except value.id     | {"id":"a","ID":2,"p":{"id":3}}         | {"id":"a","ID":"***","p":"***"}
            value except value.p.id   | {"p":[{"id":1,"x":2},4111]}            | {"p":[{"id":1,"x":"***"},"***"]}
            value,value.p.x except value.p | {"p":{"id":1,"x":2},"q":1}        | {"p":{"id":1,"x":"***"},"q":"***"}
            value except value.id     | 4111                                   | ***
            key,headers.card          | {"card":1}                             | {"card":1}
            """)
    void hidesInWhateverFormItComes(String setting, String value, String shown) {
        assertEquals(shown, value(setting, value));
    }

    @Test
    void hidesKeysAndHeaders() {
        HiddenFields hidden = hidden("key, headers[\"X-Token\"]");
        List<RecordHeader> headers = hidden.headers(List.of(
                new RecordHeader("x-token", bytes()), new RecordHeader("x", bytes()), new RecordHeader("y", null)));

        assertEquals("***", text(hidden.key(plain(bytes()))));
        assertEquals("***", text(headers.get(0).value()));
        assertEquals(SECRET, text(headers.get(1).value()));
        assertEquals(null, hidden.key(plain(null)));
    }

    @Test
    void anExceptionDoesNotRevealWhatAnotherMaskHides() {
        HiddenFields both = hidden("value except value.a, value.b").plus(hidden("value except value.b, value.c"));

        ByteBuffer shown = both.value(plain(StandardCharsets.UTF_8.encode("{\"a\":1,\"b\":2,\"c\":3}")));

        assertEquals("{\"a\":\"***\",\"b\":2,\"c\":\"***\"}", text(shown));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "except value.a",
                "value except value",
                "value.a except value.b",
                "value except value.a except value.b",
                "value excpt value.a"
            })
    void rejectsMalformedAllowList(String setting) {
        assertEquals(Optional.empty(), FieldNames.read(setting));
    }

    private static DecodedPayload plain(@Nullable ByteBuffer payload) {
        return new DecodedPayload(payload, Optional.empty());
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.wrap(SECRET.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(@Nullable ByteBuffer payload) {
        return StandardCharsets.UTF_8
                .decode(Objects.requireNonNull(payload).duplicate())
                .toString();
    }

    @Test
    void knowsWhatFiltersMayNotAskFor() {
        HiddenFields hidden = hidden("value.person.email,key");

        assertTrue(hidden.isHidden(List.of("value", "Person", "email")));
        assertTrue(hidden.isHidden(List.of("value", "person", "email", "domain")));
        assertTrue(hidden.isHidden(List.of("key", "id")));
        assertFalse(hidden.isHidden(List.of("value", "person")));
        assertFalse(hidden.isHidden(List.of("value", "person", "emails")));
        assertFalse(hidden.isHidden(List.of("headers", "email")));
    }

    /** A secret is put somewhere into random JSON, and the way to it is hidden. */
    @RepeatedTest(40)
    void noWayToAFieldLeavesItInSight(RepetitionInfo repetition) {
        Random random = Seeds.random("hidden fields", repetition.getCurrentRepetition());
        StringBuilder setting = new StringBuilder("value");
        Object tree = SECRET;
        for (int depth = random.nextInt(1, 6); depth > 0; depth--) {
            if (random.nextInt(3) == 0) {
                tree = new JsonArray().add(depth).add(tree).add(new JsonObject());
            }
            String name = NAMES.get(random.nextInt(1, NAMES.size()) % 5);
            tree = new JsonObject().put("other " + depth, "in sight").put(name, tree);
            setting.insert(
                    "value".length(), "[" + new JsonArray().add(name).encode().replaceAll("^.|.$", "") + "]");
        }

        String shown = value(setting.toString(), ((JsonObject) tree).encode());

        assertFalse(shown.contains(SECRET), () -> setting + " leaves " + shown);
        assertTrue(shown.contains("in sight"), shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        value except value.a          | value.b                       | true
        value except value.a          | value.a.card                  | false
        value except value.a          | value except value.a, value.b | true
        value except value.a, value.b | value except value.a          | false
        value.a?                      | value.a                       | true
        """)
    void knowsWhetherOneMaskHidesAllThatAnotherDoes(String outer, String inner, boolean covers) {
        assertEquals(
                covers,
                FieldNames.read(outer)
                        .orElseThrow()
                        .covers(FieldNames.read(inner).orElseThrow()));
    }
}
