package io.millrace.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.http.HealthCheck;
import io.millrace.server.memory.HeapPressure.Level;
import io.millrace.testkit.ManualClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapPressureTest {
    private static final long MB = 1 << 20;

    private final FakeGauge gauge = new FakeGauge();
    private final HeapPressure pressure = new HeapPressure(gauge, 0);
    private long nowMs;

    @ParameterizedTest
    @CsvSource({"79, NORMAL", "80, FILLING", "95, FULL", "110, FULL"})
    void judgesTheLiveData(long liveMb, Level expected) {
        gauge.liveBytes = liveMb * MB;

        assertThat(run(60, 10)).isEqualTo(expected);
    }

    @Test
    void failsLivenessAndThenGivesUpWhenCollectionTakesNearlyAllTheTime() {
        gauge.liveBytes = 100 * MB;

        assertThat(List.of(run(5, 95), run(5, 95), run(15, 95), run(5, 95)))
                .containsExactly(Level.FULL, Level.STUCK, Level.STUCK, Level.EXHAUSTED);
    }

    @Test
    void recoversWhenCollectionSlowsDownInTime() {
        gauge.liveBytes = 100 * MB;
        run(25, 95);

        assertThat(List.of(run(5, 10), run(25, 95))).containsExactly(Level.FULL, Level.STUCK);
    }

    @Test
    void survivesOneVeryLongPause() {
        gauge.liveBytes = 100 * MB;
        gauge.pausedMs = 120_000;

        assertThat(pressure.sample(120_000)).isEqualTo(Level.STUCK);
    }

    @Test
    void ignoresLongPausesWhileTheHeapIsNotFilling() {
        gauge.liveBytes = 20 * MB;

        assertThat(run(120, 100)).isEqualTo(Level.NORMAL);
    }

    @ParameterizedTest
    @CsvSource({"50, NORMAL", "100, EXHAUSTED"})
    void givesUpAfterAFailedAllocationOnlyIfTheHeapIsFull(long liveMb, Level expected) {
        gauge.liveBytes = liveMb * MB;
        gauge.exhausted = true;

        assertThat(run(1, 0)).isEqualTo(expected);
    }

    @Test
    void warnsBeforeTheJvmRunsAFullCollection() {
        gauge.liveBytes = 30 * MB;
        gauge.unmeasuredBytes = 55 * MB;

        assertThat(run(30, 0)).isEqualTo(Level.FILLING);
    }

    @Test
    void noticesOnAnIdleBrokerThatStateWasDeleted() {
        gauge.liveBytes = 100 * MB;
        run(1, 0);

        gauge.garbageBytes = 70 * MB;

        assertThat(run(30, 0)).isEqualTo(Level.NORMAL);
    }

    @Test
    void reportNamesWhatFillsTheHeapAndTheLimitThatRejects() {
        HeapBudget budget = new HeapBudget(128 * MB, Map.of());
        HeapReport report = new HeapReport(budget, pressure, new ManualClock(0));
        List<HealthCheck> before = report.checks();
        budget.account(HeapUse.GROUPS).add(30 * MB);
        budget.account(HeapUse.SCHEMAS).reject("register a schema");
        gauge.liveBytes = 85 * MB;

        run(1, 0);
        report.recordRejections();

        assertThat(before).isEmpty();
        assertThat(report.checks())
                .extracting(HealthCheck::name)
                .containsExactly(HealthCheck.HEAP, HealthCheck.HEAP_LIMIT);
        assertThat(report.checks().get(0).detail()).contains("85 MB of 128 MB", "committed offsets: 30 MB");
        assertThat(report.checks().get(1).detail()).contains("rejecting", "heap.schemas.max.bytes");
    }

    @Test
    void reportBlamesNoStateThatIsTooSmallToFillTheHeap() {
        HeapBudget budget = new HeapBudget(64 * MB, Map.of());
        budget.account(HeapUse.PRODUCERS).add(2 * MB);

        assertThat(new HeapReport(budget, pressure, new ManualClock(0)).describeHeap())
                .doesNotContain("producer");
    }

    @Test
    void aSmallHeapRecommendsWhatALargeOneRecorded(@TempDir Path logDir) {
        HeapBudget large = new HeapBudget(4_096 * MB, Map.of());
        large.account(HeapUse.GROUPS).add(1_100 * MB);
        new HeapRequirement(logDir, large).update(false);
        HeapRequirement small = new HeapRequirement(logDir, new HeapBudget(256 * MB, Map.of()));

        small.update(false);

        assertThat(small.recommendedMb()).isEqualTo(2_112);
    }

    private Level run(int seconds, int gcPercent) {
        for (int second = 0; second < seconds; second++) {
            nowMs += 1_000;
            gauge.pausedMs += gcPercent * 10L;
            pressure.sample(nowMs);
        }
        return pressure.level();
    }

    private static final class FakeGauge implements HeapGauge {
        long liveBytes;
        long garbageBytes;
        long unmeasuredBytes;
        long pausedMs;
        boolean exhausted;

        @Override
        public long capacityBytes() {
            return 100 * MB;
        }

        @Override
        public long liveBytes() {
            return liveBytes;
        }

        @Override
        public long tenuredBytes() {
            return liveBytes + unmeasuredBytes;
        }

        @Override
        public long pausedMs() {
            return pausedMs;
        }

        @Override
        public boolean takeExhausted() {
            return exhausted;
        }

        @Override
        public void collect() {
            liveBytes += unmeasuredBytes - garbageBytes;
            unmeasuredBytes = 0;
            garbageBytes = 0;
        }
    }
}
