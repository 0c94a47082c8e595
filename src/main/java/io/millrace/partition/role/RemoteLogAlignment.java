package io.millrace.partition.role;

import io.millrace.common.Outcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.RemoteLogRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that a leader's log continues the data in remote storage. It normally does, because only committed records
 * are uploaded. A replica that was elected with records missing, or that lost its disk, restarts its log after the
 * uploaded range, so only records that were never uploaded are lost. Stateless.
 */
public final class RemoteLogAlignment {
    private static final Logger log = LoggerFactory.getLogger(RemoteLogAlignment.class);

    private RemoteLogAlignment() {}

    public static void alignWithRemote(PartitionLog partitionLog, Optional<RemoteLogRange> remote) throws IOException {
        if (remote.isEmpty() || remote.get().endOffset() == 0) {
            return;
        }
        RemoteLogRange range = remote.get();
        long end = partitionLog.logEnd().offset();
        boolean diverged = range.endOffset() <= end && diverges(partitionLog, range);
        boolean empty = range.isEmpty() && end > partitionLog.logStartOffset();
        if (empty || (range.endOffset() <= end && !diverged)) {
            return;
        }
        String kept = diverged && range.endOffset() < end
                ? "; the local records after that offset were saved to "
                        + partitionLog.backUpFrom(range.endOffset(), "replaced")
                : "";
        long next = Math.max(range.endOffset(), range.startOffset());
        log.warn(
                "{}: the local log ends at offset {}, and remote storage has committed records up to offset"
                        + " {}. The log continues after the remote records{}",
                partitionLog.topicPartition(),
                end,
                range.endOffset(),
                kept);
        // The records after the remote end, if there are any, have just been saved.
        partitionLog
                .truncation()
                .truncateFullyAndStartAt(
                        next, new DestructionReason.Uploaded(Math.min(end, range.endOffset()), range.endOffset()));
    }

    /**
     * Returns whether the local log diverges from remote storage at the last uploaded record. A mismatch in the epoch
     * cache is confirmed against the batch itself. If compaction has removed that batch, nothing proves a divergence.
     */
    private static boolean diverges(PartitionLog partitionLog, RemoteLogRange range) throws IOException {
        if (range.lastEpoch() < 0) {
            return false;
        }
        long last = range.endOffset() - 1;
        if (last < partitionLog.logStartOffset() || partitionLog.epochOf(last).equals(Optional.of(range.lastEpoch()))) {
            return false;
        }
        Outcome<RecordSlice> read = partitionLog.read(last, 1, partitionLog.logEnd(), true);
        if (!(read instanceof Outcome.Done<RecordSlice> done)) {
            return false; // Corruption is repaired elsewhere.
        }
        try (RecordSlice slice = done.value()) {
            ByteBuffer bytes = RecordSlice.copyOf(slice);
            if (bytes.remaining() < RecordBatch.HEADER_BYTES) {
                return false;
            }
            RecordBatch batch = new RecordBatch().wrap(bytes, 0);
            return batch.baseOffset() <= last && batch.leaderEpoch() != range.lastEpoch();
        }
    }
}
