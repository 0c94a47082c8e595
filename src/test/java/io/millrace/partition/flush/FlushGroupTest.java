package io.millrace.partition.flush;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.log.FlushTicket;
import io.millrace.log.PartitionLog;
import io.millrace.log.WalFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushGroupTest {
    @ParameterizedTest
    @CsvSource({
        "100, 6, 16000, 0, 0", // The group is not large.
        "100, 5, 40000, 0, 5",
        "40, 5, 40000, 0, 0", // The byte rate is low.
        "100, 5, 40000, 2, 5", // Small appends still share the WAL.
        "100, 9, 20000, 0, 0" // Too many logs for an fsync of each.
    })
    void bypassesTheWalOnlyForTheBusyLogsOfALargeGroupOfFewLogs(
            long megabytesPerSecond, int busyLogs, int bytesEach, int quietLogs, int directFsyncs, @TempDir Path home)
            throws IOException {
        try (WalFixture logs = new WalFixture(home)) {
            List<Member> due = new ArrayList<>();
            for (int i = 0; i < busyLogs + quietLogs; i++) {
                due.add(withUnflushedBytes(logs.create(new TopicPartition("t", i)), i < busyLogs ? bytesEach : 100));
            }
            logs.flushForOneSecond(megabytesPerSecond * 1_000_000);

            FlushGroup<Member> group = new FlushGroup<>(due, 0);

            assertThat(group.count()).isEqualTo(due.size());
            assertThat(group.directTickets()).hasSize(directFsyncs);
            assertThat(group.directBytes()).isEqualTo((long) directFsyncs * bytesEach);
        }
    }

    /** The group decides by the counted bytes. The record itself is small, because the fixture's segments are. */
    private static Member withUnflushedBytes(PartitionLog log, int bytes) throws IOException {
        WalFixture.append(log, 0, 10, 1);
        WalFixture.flush(log); // The first flush of a log never uses the WAL.
        WalFixture.append(log, 0, 10, 2);
        FlushState state = new FlushState(log);
        state.onAppended(bytes);
        return new Member(state);
    }

    private record Member(FlushState flushState) implements FlushMember {
        @Override
        public boolean isMoving() {
            return false;
        }

        @Override
        public boolean isReplicated() {
            return false;
        }

        @Override
        public boolean flushAwaited() {
            return true;
        }

        @Override
        public Optional<FlushTicket> beginFlush() {
            return Optional.of(flushState.begin());
        }

        @Override
        public void onFlushed(FlushTicket ticket, @Nullable Exception failure, long nowNanos) {
            throw new AssertionError("the group is never run");
        }
    }
}
