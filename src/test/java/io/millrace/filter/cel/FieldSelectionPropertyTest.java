package io.millrace.filter.cel;

import static io.millrace.filter.RandomPayloads.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.DeclaredType;
import io.millrace.filter.DeclaredType.Field;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.FilterCompilation.Compiled;
import io.millrace.filter.Payloads;
import io.millrace.filter.RandomPayloads;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.RecordFilter.Verdict;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares filters that skip fields with the same filters on the complete tree. {@code -Dseeds} sets the number of runs. */
class FieldSelectionPropertyTest {
    /** In the place of each {@code #} goes a path. */
    private static final List<String> CONDITIONS = List.of(
            "# == 1",
            "# != 'x'",
            "# > 1.2",
            "# == null",
            "# == #",
            "# == {'a': 1}",
            "# in [1, 'x']",
            "'a' in #",
            "has(#.a)",
            "!has(#.city)",
            "size(#) > 1",
            "type(#) == map",
            "#[0].a == 1",
            "#[#] == 1",
            "dyn(#).a == 1",
            "[#][0].b == 2",
            "(partition == 0 ? # : #).a == 1",
            "#.exists(e, e == 'a')",
            "#.all(e, e.a == #)",
            "#.startsWith('s')",
            "#",
            "[#].exists(value, value.a == 1)",
            "[#].exists(e, .value.a == e)",
            "value_text.contains('1.50')");

    private record Type(List<Field> fields) implements DeclaredType {}

    private record Candidate(
            int partition,
            long offset,
            long timestampMs,
            ByteBuffer key,
            ByteBuffer value,
            List<RecordHeader> headers,
            FieldHistory valueHistory)
            implements CandidateRecord {}

    static IntStream seeds() {
        return IntStream.range(0, Rounds.of("seeds", 2, 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void givesTheSameVerdictsAndHintsAsWithTheCompleteTree(int seed) {
        RandomPayloads random = new RandomPayloads(Seeds.random("field selection", seed));
        List<FieldHistory> histories = List.of(FieldHistory.NONE, evolved());
        Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);

        for (int round = 0; round < 150; round++) {
            String expression = condition(random)
                    + random.oneOf(List.of("", " && " + condition(random), " || " + condition(random)));
            RecordFilter selective = compile("(" + expression + ") && (true || false)");
            RecordFilter complete = compile("(" + expression + ") && (true || size(dyn(key)) > size(dyn(value)))");
            for (int offset = 0; offset < 100; offset++) {
                Candidate record =
                        new Candidate(0, offset, 0, random.next(), random.next(), List.of(), random.oneOf(histories));

                Verdict verdict = selective.test(record);

                assertThat(List.of(verdict, hints(selective)))
                        .as(() -> expression + " on " + text(record.key()) + " and " + text(record.value()))
                        .isEqualTo(List.of(complete.test(record), hints(complete)));
                verdicts.add(verdict);
            }
        }
        assertThat(verdicts).containsExactly(Verdict.values());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void givesTheSameVerdictsByARequiredValueAsByEvaluation(int seed) {
        RandomPayloads random = new RandomPayloads(Seeds.random("required value", seed));
        List<FieldHistory> histories = List.of(FieldHistory.NONE, evolved());
        List<String> required = List.of(
                "value.a == 1", "value.city == 'x'", "'1' == value['b']", "value.a.a == true", "value.added.a == 2");
        Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);

        for (int round = 0; round < 60; round++) {
            String expression = random.oneOf(List.of("%1$s", "%1$s && %2$s", "%2$s && %1$s", "%2$s && %1$s || %2$s"))
                    .formatted(random.oneOf(required), condition(random));
            RecordFilter quick = compile(expression);
            RecordFilter evaluated = compile("(" + expression + ") || false");
            for (int offset = 0; offset < 300; offset++) {
                Candidate record =
                        new Candidate(0, offset, 0, random.next(), random.next(), List.of(), random.oneOf(histories));

                Verdict verdict = quick.test(record);

                assertThat(evaluated.test(record))
                        .as(() -> expression + " on " + text(record.key()) + " and " + text(record.value()))
                        .isEqualTo(verdict);
                verdicts.add(verdict);
            }
            assertThat(quick.unseenFields()).isEqualTo(evaluated.unseenFields());
        }
        assertThat(verdicts).containsExactly(Verdict.values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"c0af", "e080af", "eda0bdedb880", "f08080af", "f4908080", "e9", "80", "01", "0c"})
    void failsOnAnObjectThatIsNotTextEvenInASkippedField(String hex) {
        String bytes = new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
        RecordFilter filter = compile("value.a == 1");

        for (String field : List.of("\"b\":\"#\"", "\"#\":1", "\"b\":{\"long name #\":[\"#\"]}")) {
            String json = "{\"a\":1," + field + "}";
            assertThat(filter.test(candidate(StandardCharsets.UTF_8.encode(json))))
                    .isEqualTo(Verdict.ACCEPTED);
            assertThat(filter.test(candidate(StandardCharsets.UTF_16LE.encode(json))))
                    .isEqualTo(Verdict.FAILED);
            assertThat(filter.test(candidate(StandardCharsets.ISO_8859_1.encode(json.replace("#", bytes)))))
                    .isEqualTo(Verdict.FAILED);
        }
    }

    private static Candidate candidate(ByteBuffer value) {
        return new Candidate(0, 0, 0, ByteBuffer.allocate(0), value, List.of(), FieldHistory.NONE);
    }

    /** The field {@code old} was renamed to {@code city}, and {@code added} has a default, at the top and within {@code a}. */
    private static FieldHistory evolved() {
        Field old = new Field("old", Set.of(), Set.of("1"), Optional::empty, List.of());
        Field city = new Field("city", Set.of(), Set.of("1"), Optional::empty, List.of());
        Field added = new Field("added", Set.of(), Set.of("2"), () -> Optional.of("{\"a\":1}"), List.of());
        Type written = new Type(List.of(old, Field.named("a", List.of(new Type(List.of(old))))));
        Type latest = new Type(List.of(city, added, Field.named("a", List.of(new Type(List.of(city, added))))));
        return FieldHistory.of(
                new FieldHistory.Types(List.of(written), List.of(latest, written)), name -> Optional.empty());
    }

    private static String condition(RandomPayloads random) {
        String condition = random.oneOf(CONDITIONS);
        while (condition.contains("#")) {
            StringBuilder path = new StringBuilder(random.oneOf(List.of("value", "value", "value", "key")));
            for (int steps = random.oneOf(List.of(0, 1, 1, 1, 1, 2, 2, 3)); steps > 0; steps--) {
                path.append(random.oneOf(List.of("." + random.oneOf(NAMES), "['" + random.oneOf(NAMES) + "']")));
            }
            condition = condition.replaceFirst("#", path.toString());
        }
        return condition;
    }

    private static RecordFilter compile(String expression) {
        FilterCompilation result = CelFilters.compile(expression);
        assertThat(result).as(expression).isInstanceOf(Compiled.class);
        return ((Compiled) result).filter();
    }

    private static List<?> hints(RecordFilter filter) {
        return List.of(filter.firstFailure(), filter.missingField(), filter.exclusions(), filter.unseenFields());
    }

    private static String text(ByteBuffer payload) {
        return new String(Payloads.bytes(payload), StandardCharsets.UTF_8);
    }
}
