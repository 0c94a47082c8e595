package io.millrace.filter;

import static io.millrace.filter.RecordFilter.Verdict.ACCEPTED;
import static io.millrace.filter.RecordFilter.Verdict.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.filter.TextFilter.Part;
import io.millrace.filter.cel.CelFilters;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFilterTest {
    private static final FakeCandidate RECORD = FakeCandidate.of("order-17", "Grüße aus Köln")
            .withHeader("Trace", "a1b2")
            .withHeader("kind", "test");

    @Test
    void findsTextAnywhereAndInEitherCase() {
        assertThat(new TextFilter(Part.KEY, "ORDER").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.KEY, "17").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.VALUE, "Köln").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.VALUE, "order").test(RECORD)).isEqualTo(REJECTED);
        assertThat(new TextFilter(Part.KEY, "order-170").test(RECORD)).isEqualTo(REJECTED);
    }

    @Test
    void findsNothingInNull() {
        assertThat(new TextFilter(Part.VALUE, "a").test(RECORD.withValue(null))).isEqualTo(REJECTED);
    }

    @Test
    void looksIntoHeadersByNameOrAnywhere() {
        assertThat(new TextFilter(Part.HEADER, "trace").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.HEADER, "A1B").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.HEADER, "trace=b2").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.HEADER, "kind=b2").test(RECORD)).isEqualTo(REJECTED);
        assertThat(new TextFilter(Part.HEADER, "trace=").test(RECORD)).isEqualTo(ACCEPTED);
    }

    @Test
    void looksEverywhereForTextThatNamesNoPlace() {
        assertThat(new TextFilter(Part.TEXT, "ORDER-17").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.TEXT, "köln").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.TEXT, "a1b2").test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.TEXT, "kind=test").test(RECORD)).isEqualTo(REJECTED);
    }

    @Test
    void wantsWhatAllFiltersWant() {
        TextFilter key = new TextFilter(Part.KEY, "order");
        TextFilter other = new TextFilter(Part.VALUE, "nothing");

        assertThat(RecordFilter.allOf(List.of()).test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(RecordFilter.allOf(List.of(key)).test(RECORD)).isEqualTo(ACCEPTED);
        assertThat(RecordFilter.allOf(List.of(key, other)).test(RECORD)).isEqualTo(REJECTED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            åse     | {"name":"ÅSE"}                 | true
            Åse     | {"name":"åse"}                 | true
            åse     | {"name":"\\u00c5se"}           | true
            ÅSE     | {"name":"\\u00E5se"}           | true
            😀!     | {"mood":"\\ud83d\\ude00!"}     | true
            ΟΔΥΣΣΕΥΣ | οδυσσευς                      | true
            москва  | a long way to МОСКВА and back  | true
            STRAẞE  | Straße                         | true
            300 k   | a temperature of 300 \u212a    | true
            wasser  | Waſſer                         | true
            åse     | ase                            | false
            åse     | {"name":"\\u00e4se"}           | false
            åse     | Ås                             | false
            å.e     | åse                            | false
            i       | ı İ                            | false
            """)
    void findsWhatItsPatternFinds(String text, String value, boolean found) {
        FakeCandidate record = FakeCandidate.of("-", value);

        assertThat(new TextFilter(Part.VALUE, text).test(record)).isEqualTo(found ? ACCEPTED : REJECTED);
        assertThat(expression(text).test(record)).isEqualTo(found ? ACCEPTED : REJECTED);
    }

    @Test
    void foldsEveryCharacterAsItsPatternDoes() {
        Map<Integer, List<Integer>> related = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(each ->
                        Character.toLowerCase(each) != each || Character.toUpperCase(each) != each || each == 'ß')
                .boxed()
                .collect(Collectors.groupingBy(each -> Character.toLowerCase(Character.toUpperCase(each))));
        List<String> differences = new ArrayList<>();

        for (List<Integer> cases : related.values()) {
            for (int wanted : cases) {
                SearchText text = new SearchText(Character.toString(wanted));
                var pattern = com.google.re2j.Pattern.compile(text.pattern());
                for (int stored : cases) {
                    String value = Character.toString(stored);
                    if (text.isIn(FakeCandidate.of("", value).value())
                            != pattern.matcher(value).find()) {
                        differences.add(Integer.toHexString(wanted) + " in " + Integer.toHexString(stored));
                    }
                }
            }
        }

        assertThat(related).hasSizeGreaterThan(1_400);
        assertThat(differences).isEmpty();
    }

    @Test
    void foldsTheNameOfAHeader() {
        FakeCandidate record = RECORD.withHeader("ÅRSTID", "HØST");

        assertThat(new TextFilter(Part.HEADER, "årstid=høst").test(record)).isEqualTo(ACCEPTED);
        assertThat(new TextFilter(Part.HEADER, "års=høst").test(record)).isEqualTo(REJECTED);
    }

    private static RecordFilter expression(String text) {
        String expression = "value_text.matches(" + Json.encode(new SearchText(text).pattern()) + ")";
        return ((FilterCompilation.Compiled) CelFilters.compile(expression)).filter();
    }
}
