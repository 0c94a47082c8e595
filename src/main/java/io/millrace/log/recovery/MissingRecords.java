package io.millrace.log.recovery;

import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DestructionReason;
import java.io.IOException;

/** Prepares a loaded log that lacks records to fetch them from a leader. Stateless. */
public final class MissingRecords {
    private MissingRecords() {}

    /** Records after the gap may be the only copy, so they stay until a leader has responded. Without any, the log ends at the gap. */
    public static void prepareRefetch(PartitionLog log, long firstMissing) throws IOException {
        if (log.corruption().recordGap(firstMissing)) {
            return;
        }
        DestructionReason reason = new DestructionReason.Refetch(firstMissing);
        if (firstMissing <= log.logStartOffset()) {
            log.truncation().truncateFullyAndStartAt(firstMissing, reason);
        } else if (firstMissing < log.logEnd().offset()) {
            log.truncation().truncateTo(firstMissing, reason);
        }
        MissingRecordsMarker.delete(log.directory());
    }
}
