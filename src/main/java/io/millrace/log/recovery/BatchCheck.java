package io.millrace.log.recovery;

import io.millrace.log.LeaderEpochCache;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.recovery.LogRecovery.Gaps;
import io.millrace.log.segment.BatchCursor;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Decides whether crash recovery accepts a batch. Confined to one recovery or survey. */
final class BatchCheck {
    private final long recoveryPoint;
    private final Gaps gaps;

    /** Empty if the leader epoch checkpoint is lost or foreign. Epochs are then not validated. */
    private final Optional<LeaderEpochCache> epochs;

    BatchCheck(long recoveryPoint, Gaps gaps, Optional<LeaderEpochCache> epochs) {
        this.recoveryPoint = recoveryPoint;
        this.gaps = gaps;
        this.epochs = epochs.filter(cache -> cache.latestEpoch().isPresent());
    }

    /** Returns why the batch at the cursor is invalid, or null. */
    @Nullable
    String check(BatchCursor cursor, long nextOffset) throws IOException {
        RecordBatch batch = cursor.batch();
        if (batch.lastOffsetDelta() < 0) {
            return "the last offset of the batch is below its base offset";
        }
        boolean wasDurable = batch.lastOffset() < recoveryPoint;
        if (batch.baseOffset() < nextOffset || (gaps == Gaps.NONE && !wasDurable && batch.baseOffset() > nextOffset)) {
            return "found offset " + batch.baseOffset() + ", expected " + nextOffset;
        }
        if (wasDurable) {
            return null;
        }
        if (!cursor.crcIsValid()) {
            return "the checksum does not match";
        }
        if (epochs.isEmpty()) {
            return null;
        }
        // The checksum excludes the epoch, but the epoch checkpoint was written before the batch.
        OptionalInt epoch = epochs.get().expectedEpochIfMismatch(batch);
        return epoch.isPresent()
                ? "found leader epoch " + batch.leaderEpoch() + ", expected " + epoch.getAsInt()
                : null;
    }
}
