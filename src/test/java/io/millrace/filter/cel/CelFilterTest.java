package io.millrace.filter.cel;

import static io.millrace.filter.RecordFilter.Verdict.ACCEPTED;
import static io.millrace.filter.RecordFilter.Verdict.FAILED;
import static io.millrace.filter.RecordFilter.Verdict.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.filter.FakeCandidate;
import io.millrace.filter.FilterCompilation.Compiled;
import io.millrace.filter.FilterCompilation.Invalid;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.RecordFilter.Verdict;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CelFilterTest {
    private static final FakeCandidate ORDER = FakeCandidate.of(
                    "k",
                    "{\"n\":9007199254740993,\"price\":12.5,\"name\":\"abc\",\"items\":[{\"p\":1},{\"p\":20}],\"z\":null}")
            .withHeader("trace", "t1");

    private static RecordFilter compiled(String expression) {
        return ((Compiled) CelFilters.compile(expression)).filter();
    }

    private static Verdict test(String expression) {
        return compiled(expression).test(ORDER);
    }

    private static Invalid faulty(String expression) {
        return (Invalid) CelFilters.compile(expression);
    }

    @Test
    void seesTheFieldsOfJson() {
        assertThat(test("value.price > 12")).isEqualTo(ACCEPTED);
        assertThat(test("value.price > 13")).isEqualTo(REJECTED);
        assertThat(test("value.n == 9007199254740993")).isEqualTo(ACCEPTED);
        assertThat(test("value.n == 9007199254740992"))
                .as("a double would be equal")
                .isEqualTo(REJECTED);
        assertThat(test("value.items.exists(i, i.p > 10)")).isEqualTo(ACCEPTED);
        assertThat(test("value.z == null")).isEqualTo(ACCEPTED);
        assertThat(test("has(value.price) && !has(value.none)")).isEqualTo(ACCEPTED);
        assertThat(test("value.name.matches('^a.c$')")).isEqualTo(ACCEPTED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        {"city":"Oslo","n":1.0}              ; ACCEPTED
        {"city":"Lyon","n":1,"city":"Oslo"}  ; ACCEPTED
        {"city":"Lyon","n":1}                ; REJECTED
        {"city":"Lyon"}                      ; REJECTED
        {"city":"Oslo"}                      ; FAILED
        {"n":1}                              ; FAILED
        {"city":"Lyon","n":1                 ; FAILED
        Lyon                                 ; FAILED
        """)
    void reportsMalformedRecordsAlsoAfterItHasSeenAllFields(String value, Verdict expected) {
        RecordFilter filter = compiled("value.city == 'Oslo' && value.n == 1");
        assertThat(filter.test(FakeCandidate.of("k", "{\"city\":\"Oslo\",\"n\":1}")))
                .isEqualTo(ACCEPTED);

        assertThat(filter.test(FakeCandidate.of("k", value))).isEqualTo(expected);
    }

    @Test
    void seesTheRestOfTheRecord() {
        assertThat(test("key == 'k' && partition == 3 && offset == 7")).isEqualTo(ACCEPTED);
        assertThat(test("headers.trace == 't1' && !('other' in headers)")).isEqualTo(ACCEPTED);
        assertThat(test("timestamp > timestamp('2023-01-01T00:00:00Z')")).isEqualTo(ACCEPTED);
        assertThat(test("size > 50 && value_text.contains('\"abc\"')")).isEqualTo(ACCEPTED);
    }

    @Test
    void seesTextNumbersAndTombstonesAsWhatTheyAre() {
        assertThat(compiled("value == 'plain'").test(FakeCandidate.of("k", "plain")))
                .isEqualTo(ACCEPTED);
        assertThat(compiled("value == 5 && key == 6").test(FakeCandidate.of("6", "5")))
                .isEqualTo(ACCEPTED);
        assertThat(compiled("value == null").test(ORDER.withValue(null))).isEqualTo(ACCEPTED);
        byte[] number = ByteBuffer.allocate(8).putLong(-5).array();
        assertThat(compiled("value == -5").test(ORDER.withValue(number))).isEqualTo(ACCEPTED);
    }

    @Test
    void tellsWhichRecordItDoesNotFit() {
        RecordFilter filter = compiled("value.none == 1");

        assertThat(filter.test(ORDER)).isEqualTo(FAILED);
        assertThat(filter.firstFailure().orElseThrow()).contains("Partition 3, offset 7", "'none'");
    }

    @Test
    void namesAFieldThatNoRecordHad() {
        RecordFilter misspelt = compiled("partition == 3 && value.prcie > 12");
        RecordFilter wrong = compiled("value['amount'] > 12");
        RecordFilter sometimes = compiled("value.price > 12");

        misspelt.test(ORDER);
        wrong.test(ORDER);
        sometimes.test(FakeCandidate.of("k", "{}"));
        assertThat(sometimes.missingField()).isPresent();
        sometimes.test(ORDER);

        assertThat(misspelt.missingField()).contains("No record had the field value.prcie. Did you mean value.price?");
        assertThat(wrong.missingField())
                .contains("No record had the field value.amount. Available fields: items, n, name, price, z.");
        assertThat(sometimes.missingField()).isEmpty();
        assertThat(compiled("has(value.none)").missingField()).isEmpty();
    }

    @Test
    void saysWhatToWriteForOperatorsOfOtherLanguages() {
        assertThat(faulty("value.n = 5").message()).isEqualTo("Use == instead of =.");
        assertThat(faulty("value.name = 'a = b'").message()).isEqualTo("Use == instead of =.");
        assertThat(faulty("value.n == 5 AND value.price > 1").message()).isEqualTo("Use && instead of AND.");
        assertThat(faulty("price > 5").message()).contains("value.price");
        assertThat(test("value.name != 'x = y and z'")).isEqualTo(ACCEPTED);
    }

    @Test
    void saysWhatIsWrongWithAnExpressionAndWhere() {
        assertThat(faulty("valu.price > 1").column()).isEqualTo(1);
        assertThat(faulty("valu.price > 1").message()).contains("'valu'");
        assertThat(faulty("true &&\n  foo"))
                .extracting(Invalid::line, Invalid::column)
                .containsExactly(2, 3);
        assertThat(faulty("value.price >").column()).isEqualTo(14);
        assertThat(faulty("value.price >").message()).isEqualTo("unexpected end of expression.");
        assertThat(faulty("value.price >> 1").message()).isEqualTo("unexpected '>'.");
        assertThat(faulty("1 + 1").message()).contains("must evaluate to a boolean");
        assertThat(faulty("a".repeat(5_000)).message()).contains("4096");
    }

    @Test
    void makesNoValueThatIsLargerThanTheRecord() {
        assertThat(faulty("value_text + value_text == ''").message()).contains("no matching overload");
        assertThat(test("value.name + value.name == 'abcabc'")).isEqualTo(FAILED);
        assertThat(faulty("value.items.map(i, i) == []").message()).contains("map");
    }

    @Test
    void givesUpLoopsThatTakeTooManyTurns() {
        String array = IntStream.range(0, 3_000).mapToObj(Integer::toString).collect(Collectors.joining(","));
        FakeCandidate large = FakeCandidate.of("k", "{\"a\":[" + array + "]}");
        RecordFilter nested = compiled("value.a.all(x, value.a.all(y, x >= 0))");

        assertThat(nested.test(large)).isEqualTo(FAILED);
        assertThat(nested.firstFailure().orElseThrow()).contains("budget");
    }

    @Test
    void takesNoExponentialTimeForARegularExpression() {
        RecordFilter filter = compiled("value_text.matches('^(a+)+$')");

        assertThat(filter.test(FakeCandidate.of("k", "a".repeat(5_000) + "b"))).isEqualTo(REJECTED);
    }

    @Test
    void doesNotLookAtRecordsBeyondItsBound() {
        RecordFilter filter = compiled("value.price > 12");

        assertThat(filter.test(ORDER.withValue(new byte[2 << 20]))).isEqualTo(FAILED);
        assertThat(filter.firstFailure().orElseThrow()).contains("1048576");
    }

    @Test
    void aPayloadThatItDoesNotReadHasNoBound() {
        FakeCandidate largeValue = ORDER.withValue(new byte[2 << 20]);
        FakeCandidate largeKey = FakeCandidate.of("k".repeat(2 << 20), "{\"price\":13}");

        for (String expression : List.of(
                "headers.trace == 't1'",
                "key == 'k'",
                "key_text == 'k'",
                "offset == 7",
                "partition == 3",
                "timestamp > timestamp('2023-01-01T00:00:00Z')")) {
            assertThat(compiled(expression).test(largeValue)).as(expression).isEqualTo(ACCEPTED);
        }
        assertThat(compiled("headers.trace == 't2'").test(largeValue)).isEqualTo(REJECTED);
        assertThat(compiled("value.price > 12").test(largeKey)).isEqualTo(ACCEPTED);
        assertThat(compiled("key == 'k'").test(largeKey)).isEqualTo(FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        42    ; key == '42' && key == 42 && '42' == key       ; ACCEPTED
        42    ; key != '42' || key != 42                      ; REJECTED
        "42"  ; key == '42' && key == 42                      ; ACCEPTED
        x42   ; key != '42' && key != 42                      ; ACCEPTED
        042   ; key == '42' || key == 42                      ; REJECTED
        1.50  ; key == '1.50' && key != '1.5' && key == 1.5   ; ACCEPTED
        True  ; key == true && key == 'True' && key != 'true' ; ACCEPTED
        FALSE ; key != false                                  ; REJECTED
        null  ; key == 'null'                                 ; ACCEPTED
        true  ; key == 'true' && key == headers.internal      ; ACCEPTED
        42    ; key in ['42'] && key in [42] && !(key in [4]) ; ACCEPTED
        42    ; key in {'42': 1} && !(key in {'4': 1})        ; ACCEPTED
        42    ; key == value.id && key.startsWith('4')        ; ACCEPTED
        42    ; key > 5 && key < '5' && size(key) == 2        ; ACCEPTED
        42    ; ['a'].exists(key, key == 'a')                 ; ACCEPTED
        42    ; value == {'id': '42'} && size(value) == 1     ; ACCEPTED
        42    ; headers.internal != true                      ; REJECTED
        42    ; headers['internal'] == true && headers.n > 5  ; ACCEPTED
        42    ; headers.n in [10] && headers.n != null        ; ACCEPTED
        42    ; headers.none != true                          ; FAILED
        """)
    void readsUntypedTextAsTheTypeThatItIsComparedWith(String key, String expression, Verdict expected) {
        FakeCandidate record = FakeCandidate.of(key, "{\"id\":\"42\"}")
                .withHeader("internal", "true")
                .withHeader("n", "10");

        assertThat(compiled(expression).test(record)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        value.items.exists(i, i.n == 19999)                      ; ACCEPTED
        value.items.exists_one(i, i.n == value.last)             ; ACCEPTED
        value.items.all(i, i.tags.exists(t, t == i.n))           ; ACCEPTED
        value.items.exists(i, i == value)                        ; FAILED
        value.items.all(i, !value_text.contains("x"))            ; FAILED
        value.items.all(i, i in value.items)                     ; FAILED
        """)
    @Tag("slow")
    void loopsOverLongListUnlessEachIterationScansTheRecord(String expression, Verdict expected) {
        String items = IntStream.range(0, 20_000)
                .mapToObj(n -> "{\"n\":" + n + ",\"tags\":[" + n + "]}")
                .collect(Collectors.joining(","));

        assertThat(compiled(expression).test(FakeCandidate.of("k", "{\"last\":19999,\"items\":[" + items + "]}")))
                .isEqualTo(expected);
    }
}
