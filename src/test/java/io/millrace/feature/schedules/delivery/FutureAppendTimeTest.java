package io.millrace.feature.schedules.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.file.HeapPages;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.Progress;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Records that a leader appended while its clock was five hours ahead. */
class FutureAppendTimeTest {

    private static final long NOW_MS = 1_900_000_000_000L;
    private static final long WRONG_MS = NOW_MS + 5 * 3_600_000;

    private final SimulatedLog log = new SimulatedCluster(new Random(1)).log(SimulatedCluster.SOURCE);
    private long wallMs = NOW_MS;
    private final ScheduleIndex index = new ScheduleIndex(log, new HeapPages(), () -> wallMs);

    @Test
    void areDueAtTheRequestedTimeOnAnotherBroker() throws Exception {
        append("deliver-at", NOW_MS + 2_000);
        append("deliver-at", NOW_MS - 2_000);
        append("deliver-at", WRONG_MS + 2_000);
        append("deliver-after", 2_000);

        assertThat(dueTimes()).containsExactly(NOW_MS, NOW_MS + 2_000, WRONG_MS + 2_000, WRONG_MS + 2_000);
        assertThat(index.isAheadOfClock()).isFalse();
    }

    @Test
    void areLoadedAgainOnceWhenTheClockIsCorrected() throws Exception {
        wallMs = WRONG_MS;
        append("deliver-at", NOW_MS + 2_000);
        assertThat(dueTimes()).containsExactly(WRONG_MS);
        assertThat(index.isAheadOfClock()).isFalse();

        wallMs = NOW_MS;
        assertThat(index.isAheadOfClock()).isTrue();
        index.clear();

        assertThat(dueTimes()).containsExactly(NOW_MS + 2_000);
        assertThat(index.isAheadOfClock()).isFalse();
    }

    @Test
    void repeatFromTheCorrectedClock() throws Exception {
        append(WRONG_MS, "schedule-id", "a", "deliver-every", "2s");
        append(WRONG_MS, "schedule-id", "b", "deliver-cron", "*/5 * * * * *");

        assertThat(dueTimes()).containsExactly(NOW_MS, NOW_MS + 2_000);
    }

    @Test
    void earlierRecordsRepeatAgainWhenTheClockIsCorrected() throws Exception {
        append(NOW_MS - 1_000, "schedule-id", "a", "deliver-every", "2s");
        append(NOW_MS, "schedule-id", "b", "deliver-every", "2s", "deliver-after", "1h");
        wallMs = WRONG_MS;
        appendProgress(0, WRONG_MS + 1_000);
        appendProgress(1, WRONG_MS + 2_000);
        assertThat(dueTimes()).containsExactly(WRONG_MS + 1_000, WRONG_MS + 2_000);

        wallMs = NOW_MS;
        assertThat(index.isAheadOfClock()).isTrue();
        index.clear();

        assertThat(dueTimes()).containsExactly(NOW_MS + 1_000, NOW_MS + 3_600_000);
        assertThat(index.isAheadOfClock()).isFalse();
    }

    @Test
    void aRepetitionThatWasDeliveredEarlyIsNotDeliveredAgain() throws Exception {
        long intervalMs = 4 * 3_600_000;
        append(NOW_MS, "schedule-id", "a", "deliver-every", "4h");
        appendProgress(0, NOW_MS + 2 * intervalMs);

        assertThat(dueTimes()).containsExactly(NOW_MS + 2 * intervalMs);
    }

    private void appendProgress(long offset, long dueMs) {
        log.append(new Progress(List.of(new Progress.Entry(offset, OptionalLong.of(dueMs))))
                .toBatch(RecordBatchBuilder.uncompressed().logAppendTime(WRONG_MS), WRONG_MS));
        log.commit();
    }

    private void append(String header, long value) {
        append(WRONG_MS, header, Long.toString(value));
    }

    private void append(long timeMs, String... namesAndValues) {
        List<RecordHeader> headers = new ArrayList<>();
        for (int at = 0; at < namesAndValues.length; at += 2) {
            headers.add(new RecordHeader(namesAndValues[at], StandardCharsets.UTF_8.encode(namesAndValues[at + 1])));
        }
        log.append(RecordBatchBuilder.uncompressed()
                .logAppendTime(timeMs)
                .append(timeMs, null, ByteBuffer.allocate(1), headers)
                .build());
        log.commit();
    }

    private List<Long> dueTimes() throws Exception {
        assertThat(index.advance(1 << 20)).isFalse();
        return index.pending().range(new DueRecord(0, 0), Long.MAX_VALUE, 10).stream()
                .map(DueRecord::dueMs)
                .toList();
    }
}
