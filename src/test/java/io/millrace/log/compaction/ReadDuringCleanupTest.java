package io.millrace.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.PartitionLog;
import io.millrace.log.SegmentDeletedException;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention or compaction runs between the two steps of a read_committed fetch. */
class ReadDuringCleanupTest {
    private CompactedLog compacted;
    private PartitionLog log;

    /** An aborted record in the first segment, with its marker in the second. */
    @BeforeEach
    void abortTransaction(@TempDir Path directory) throws IOException {
        compacted = new CompactedLog(
                directory, CompactedLog.config().with("cleanup.policy", "compact,delete"), CompactedLog.START_MS);
        log = compacted.log();
        compacted.put(7, true, new String[] {"a"}, new String[] {"x".repeat(1500)});
        compacted.put("b", "x".repeat(1500));
        compacted.end(7, ControlRecord.Type.ABORT);
        compacted.put("c", "x".repeat(1500));
    }

    @AfterEach
    void close() throws IOException {
        compacted.close();
    }

    @Test
    void rejectsRecordsWhoseSegmentRetentionHasDeleted() throws Exception {
        try (RecordSlice records = readFirst()) {
            assertThat(log.abortedTransactions(0, records, 4)).hasSize(1);

            deleteBefore(3);

            assertThatThrownBy(() -> log.abortedTransactions(0, records, 4))
                    .isInstanceOf(SegmentDeletedException.class);
        }
    }

    @Test
    void rejectsRecordsWhoseSegmentCompactionHasReplaced() throws Exception {
        try (RecordSlice records = readFirst()) {
            assertThat(compacted.compact(1 << 20)).isTrue();

            assertThatThrownBy(() -> log.abortedTransactions(0, records, 4))
                    .isInstanceOf(SegmentDeletedException.class);
        }
    }

    @Test
    void findsAbortedTransactionsOfRangeThatStartsInDeletedSegment() throws Exception {
        deleteBefore(1);

        assertThat(log.abortedTransactions(0, 4)).hasSize(1);
    }

    private RecordSlice readFirst() throws IOException {
        return log.read(0, 1 << 20, log.logEnd(), true).orElseThrow();
    }

    private void deleteBefore(long offset) throws IOException {
        log.trimmer().advanceLogStart(offset);
        assertThat(log.trimmer().applyRetention(log.logEnd().offset())).isPositive();
    }
}
