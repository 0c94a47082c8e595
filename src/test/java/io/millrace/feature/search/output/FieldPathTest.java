package io.millrace.feature.search.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.OutgoingRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FieldPathTest {
    private static final ByteBuffer VALUE =
            ByteBuffer.wrap(("{\"n\":9007199254740993,\"name\":\"J\u00f6rg \\\"x\\\"\",\"first name\":1.10,"
                            + "\"items\":[{\"p\":1},{\"p\": {\"a\" : [1,2]}}],\"a.b\":null,\"long\":\""
                            + "\u00e9".repeat(900) + "\"}")
                    .getBytes(StandardCharsets.UTF_8));

    private static String in(String path) {
        return in(path, VALUE);
    }

    private static String in(String path, ByteBuffer value) {
        var record = new OutgoingRecord("t", 0, 0, 0, null, value, List.of());
        return FieldPath.read(FieldPath.parseAll(path), record)
                .get(0)
                .map(FieldValue::text)
                .orElse("nothing");
    }

    @Test
    void tellsWhatIsThereAsItStands() {
        assertThat(in("value.n")).isEqualTo("9007199254740993");
        assertThat(in("value.name")).isEqualTo("J\u00f6rg \"x\"");
        assertThat(in("value[\"first name\"]")).isEqualTo("1.10");
        assertThat(in("value.items[1].p")).isEqualTo("{\"a\" : [1,2]}");
        assertThat(in("value[\"a.b\"]")).isEqualTo("null");
        assertThat(in("value.items[7]")).isEqualTo("nothing");
        assertThat(in("value.name.more")).isEqualTo("nothing");
        assertThat(in("key.n")).isEqualTo("nothing");
        assertThat(in("value.long")).isEqualTo("\u00e9".repeat(900));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":{"b":1,"b":-2.50e3}}    | -2.50e3
            {"a":{"b":1},"a":{"c":2}}    | nothing
            {"a":{"b":1}} trailing       | nothing
            {"a":{"b":1},                | nothing
            {"a":[{"b":1}]}              | nothing
            ' { "a" : { "b" : true } }' | true
            """)
    void readsAFieldAsAFilterDoes(String value, String expected) {
        assertThat(in("value.a.b", StandardCharsets.UTF_8.encode(value))).isEqualTo(expected);
    }

    @Test
    void readsSeveralAtOnce() {
        assertThat(FieldPath.parseAll("value.a,key[\"x,y]\"].b"))
                .extracting(FieldPath::steps)
                .containsExactly(List.of("a"), List.of("x,y]", "b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "price", "value.", "value.a b", "value.a,,value.b", "value[x]", "value[\"a]"})
    void refusesWhatNamesNoField(String text) {
        assertThatThrownBy(() -> FieldPath.parseAll(text)).isInstanceOf(RequestRejectedException.class);
    }
}
