package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import io.millrace.testkit.Seeds;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class OffsetRunsTest {
    private static final int OFFSETS = 60;

    private final OffsetRuns<Integer> runs = new OffsetRuns<>();
    private final Map<Long, Integer> twin = new TreeMap<>();

    @RepeatedTest(20)
    void agreesWithAMapOfSingleOffsets(RepetitionInfo repetition) {
        Random random = Seeds.random("OffsetRunsTest", repetition.getCurrentRepetition());
        for (int step = 0; step < 1_000; step++) {
            long first = random.nextInt(OFFSETS);
            long last = first + random.nextInt(12);
            int choice = random.nextInt(20);
            if (choice < 14) {
                int value = random.nextInt(3);
                runs.put(first, last, value);
                for (long offset = first; offset <= last; offset++) {
                    twin.put(offset, value);
                }
            } else if (choice < 19) {
                runs.remove(first, last);
                twin.keySet().removeIf(offset -> offset >= first && offset <= last);
            } else {
                runs.removeBelow(first);
                twin.keySet().removeIf(offset -> offset < first);
            }
            check(first, last);
        }
    }

    private void check(long from, long to) {
        Map<Long, Integer> all = new TreeMap<>();
        Run<Integer> before = new Run<>(-2, -2, -1);
        for (Run<Integer> run : runs.all()) {
            assertThat(run.first()).isGreaterThan(before.last());
            assertThat(run.first() == before.last() + 1 && run.value().equals(before.value()))
                    .as("%s and %s could be one", before, run)
                    .isFalse();
            for (long offset = run.first(); offset <= run.last(); offset++) {
                all.put(offset, run.value());
            }
            before = run;
        }
        assertThat(all).isEqualTo(twin);
        Map<Long, Integer> part = new TreeMap<>();
        for (Run<Integer> run : runs.within(from, to)) {
            for (long offset = run.first(); offset <= run.last(); offset++) {
                part.put(offset, run.value());
            }
        }
        Map<Long, Integer> expected = new TreeMap<>(twin);
        expected.keySet().removeIf(offset -> offset < from || offset > to);
        assertThat(part).isEqualTo(expected);
    }
}
