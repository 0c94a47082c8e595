package io.millrace.feature.schedules.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schedules.http.ScheduleJson.PendingRecord;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingScanTest {
    @Test
    void endsAPageWhereTheSlowestLeaderStopped() {
        PendingScan.Result stopped = new PendingScan.Result(List.of(record(0, 20)), new Position(30, 0, 30));
        PendingScan.Result finished = new PendingScan.Result(List.of(record(1, 10), record(1, 40)), null);

        assertThat(PendingScan.Result.merge(List.of(stopped, finished), 5))
                .isEqualTo(new PendingScan.Result(List.of(record(1, 10), record(0, 20)), stopped.next()));
        assertThat(PendingScan.Result.merge(List.of(stopped, finished), 1).next())
                .isEqualTo(record(0, 20).position());
    }

    private static PendingRecord record(int partition, long dueMs) {
        return new PendingRecord(partition, dueMs, dueMs, null, null, null, null);
    }
}
