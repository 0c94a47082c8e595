package io.millrace.partition;

import io.millrace.common.Outcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.RemoteLogRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that a leader's log continues the data in tiered storage. It normally does, because only committed records
 * are uploaded. A replica that was elected with records missing, or that lost its disk, restarts its log after the
 * uploaded range, so only records that were never uploaded are lost. Stateless.
 */
final class TieredLogAlignment {
    private static final Logger log = LoggerFactory.getLogger(TieredLogAlignment.class);

    private TieredLogAlignment() {}

    static void alignWithRemote(PartitionLog partitionLog, Optional<RemoteLogRange> tier) throws IOException {
        if (tier.isEmpty() || tier.get().endOffset() == 0) {
            return;
        }
        RemoteLogRange mark = tier.get();
        long end = partitionLog.logEnd().offset();
        boolean parts = mark.endOffset() <= end && diverges(partitionLog, mark);
        boolean empty = mark.isEmpty() && end > partitionLog.logStartOffset();
        if (empty || (mark.endOffset() <= end && !parts)) {
            return;
        }
        String kept = parts && mark.endOffset() < end
                ? "; the local records after that offset were saved to "
                        + partitionLog.backUpFrom(mark.endOffset(), "replaced")
                : "";
        long next = Math.max(mark.endOffset(), mark.startOffset());
        log.warn(
                "{}: the local log ends at offset {}, and remote storage has committed records up to offset"
                        + " {}. The log continues after the remote records{}",
                partitionLog.topicPartition(),
                end,
                mark.endOffset(),
                kept);
        partitionLog.truncateFullyAndStartAt(next);
    }

    /**
     * Returns whether the local log diverges from tiered storage at the last uploaded record. A mismatch in the epoch
     * cache is confirmed against the batch itself.
     */
    private static boolean diverges(PartitionLog partitionLog, RemoteLogRange mark) throws IOException {
        long last = mark.endOffset() - 1;
        if (last < partitionLog.logStartOffset() || partitionLog.epochOf(last).equals(Optional.of(mark.lastEpoch()))) {
            return false;
        }
        Outcome<RecordSlice> read = partitionLog.read(last, 1, partitionLog.logEnd(), true);
        if (!(read instanceof Outcome.Done<RecordSlice> done)) {
            return false; // Corruption is repaired elsewhere.
        }
        try (RecordSlice slice = done.value()) {
            ByteBuffer batch = RecordSlice.copyOf(slice);
            return batch.remaining() >= RecordBatch.HEADER_BYTES
                    && new RecordBatch().wrap(batch, 0).leaderEpoch() != mark.lastEpoch();
        }
    }
}
