package io.millrace.feature.schemas.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JsonValidatorTest {
    static Stream<Arguments> patternsThatRe2Lacks() {
        return Stream.of(
                Arguments.of("^(?!admin)[a-z]+$", "ann", "admin"),
                Arguments.of("^(?!admin)[a-z]+$", "ann", "ann\n"),
                Arguments.of("(?i)^(?!admin).+?$", "ann", "Admin"),
                Arguments.of("(?<=\\$)\\d{2,}", "pay $12", "pay 12"),
                Arguments.of("^(a|b)\\1$", "bb", "ab"),
                Arguments.of("^[\\u0020-\\u007e]{1,2000}$", "plain", "é"),
                Arguments.of("^(?=.*[$&&[\\]{}|*]).{3,}$", "ab[", "ab("),
                Arguments.of("^[\\p{Letter}\\p{Mark} ]+$", "é a", "é 1"),
                Arguments.of("^\\P{Letter}+$", "12", "1a"),
                Arguments.of("^\\u{1F600}\\uD83D\\uDE00$", "😀😀", "😀"),
                Arguments.of("^(?!\\s)[^\\0]+$", "abc", "a\0"),
                Arguments.of("^\\\\u0041$", "\\u0041", "A"),
                Arguments.of("^([\\u0020-\\u007e]|\\n)*$", "line\n".repeat(2_000), "é"),
                Arguments.of("(?<![+*])\\d+$", "a1", "+1"),
                Arguments.of("^(?!x){[^]*}$", "{\n}", "{"),
                Arguments.of("^\\p{Letter}\\p{Script=Greek}$", "aβ", "ab"));
    }

    @ParameterizedTest
    @MethodSource("patternsThatRe2Lacks")
    void checksAPatternThatRe2Lacks(String pattern, String valid, String invalid) {
        JsonObject schema = JsonObject.of("pattern", pattern);

        assertThat(errorOf(schema, valid)).isEmpty();
        assertThat(errorOf(schema, invalid)).contains("does not match the regex pattern");
    }

    @Test
    void appliesPatternPropertiesOnlyToMatchingNames() {
        JsonObject schema =
                JsonObject.of("patternProperties", JsonObject.of("^(?!x-)", JsonObject.of("type", "integer")));
        JsonObject closed = schema.copy().put("additionalProperties", false);

        assertThat(errorOf(schema, JsonObject.of("count", 1, "x-note", "text"))).isEmpty();
        assertThat(errorOf(schema, JsonObject.of("count", "text"))).contains("/count");
        assertThat(errorOf(closed, JsonObject.of("x-note", 1))).contains("x-note");
    }

    @Test
    void acceptsALongStringThatNeedsLittleBacktracking() {
        JsonObject schema = JsonObject.of("pattern", "^(?=.*\\d)(?!.*secret).*$");

        assertThat(errorOf(schema, "1" + "a".repeat(500_000))).isEmpty();
    }

    static Stream<Arguments> expensiveMatches() {
        return Stream.of(
                Arguments.of("^(?=a)(.*a){12}$", "a".repeat(30) + "!"),
                Arguments.of("(a?|b?)".repeat(22) + "(?=c)", ""),
                Arguments.of("(?=c)(?:(?:){2000000000}){2000000000}", "c"),
                Arguments.of("^(?=a)(a|bc)*$", "a".repeat(500_000)));
    }

    @ParameterizedTest
    @MethodSource("expensiveMatches")
    void rejectsAValueThatNeedsTooMuchBacktracking(String pattern, String value) {
        JsonObject schema = JsonObject.of("not", JsonObject.of("pattern", pattern));

        assertThat(errorOf(schema, value)).contains(pattern, "backtracking", value.length() + " characters");
    }

    @Test
    void rejectsOnlyTheValuesToWhichAnInvalidPatternApplies() {
        JsonObject schema = JsonObject.of("properties", JsonObject.of("code", JsonObject.of("pattern", "(a")));

        assertThat(errorOf(schema, JsonObject.of("other", "a"))).isEmpty();
        assertThat(errorOf(schema, JsonObject.of("code", "a"))).contains("'(a'", "regular expression");
    }

    @Test
    void rejectsALookbehindWithoutAMaximumLength() {
        JsonObject schema = JsonObject.of("not", JsonObject.of("pattern", "(?<=\\d+\\.\\d+)px"));

        assertThat(errorOf(schema, "1.5px")).contains("lookbehind", "maximum length");
    }

    private static String errorOf(JsonObject schema, Object value) {
        Outcome<byte[]> encoded = SchemaFormats.parse(
                        new SchemaText(SchemaType.JSON, schema.encode()), ReferenceLookup.NONE)
                .orElseThrow()
                .encode(Json.encode(value), JsonNotation.PLAIN);
        return encoded instanceof Outcome.Refused<byte[]> refused
                ? refused.error().message()
                : "";
    }
}
