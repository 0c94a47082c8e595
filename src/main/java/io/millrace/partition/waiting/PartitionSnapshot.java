package io.millrace.partition.waiting;

import io.millrace.common.OperationError;
import io.millrace.log.LogPosition;
import java.util.Optional;

/**
 * The state of a partition that is visible to readers at one point in time. Immutable; the owner publishes a new one on
 * each change.
 *
 * <p>Invariant while open: {@code log start <= last stable <= high watermark <= log end}.
 *
 * @param leaderEpoch the leader epoch in which it was published
 * @param epochStartOffset the start offset of that epoch
 * @param clientError the error for reads and appends, or empty while they are served
 */
public record PartitionSnapshot(
        int leaderEpoch,
        long epochStartOffset,
        long logStartOffset,
        LogPosition highWatermark,
        LogPosition lastStable,
        LogPosition logEnd,
        Optional<OperationError> clientError) {
    /** Returns whether the previous leader may have published a higher high watermark than this one. */
    public boolean isHighWatermarkBehind() {
        return highWatermark.offset() < epochStartOffset;
    }

    /** Returns a copy of this snapshot that is closed with the given error. */
    public PartitionSnapshot withError(OperationError reason) {
        return new PartitionSnapshot(
                leaderEpoch, epochStartOffset, logStartOffset, highWatermark, lastStable, logEnd, Optional.of(reason));
    }
}
