package io.millrace.partition.retention;

import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.metadata.RemoteLogRange;
import java.util.List;
import java.util.Optional;

/**
 * Delays the deletion of one partition's expired segments. It is created when the partition is opened, before retention
 * can run. Unless stated otherwise, its methods are called on the partition's context.
 */
public interface PartitionHold {

    /** Creates the hold of each partition that a broker opens. Thread-safe. */
    @FunctionalInterface
    interface Factory {
        PartitionHold create(PartitionLog log);
    }

    /** Returns the entry of {@code TopicConfig.retentionHoldKeys()} that this hold enforces. Any thread. */
    String configKey();

    /**
     * Returns the offset up to which local segments count as copied to remote storage. On a topic with remote storage,
     * later segments do not expire.
     */
    default long copiedEndOffset(Optional<RemoteLogRange> remote) {
        return Long.MAX_VALUE;
    }

    /**
     * Returns how many of the expired local segments may be deleted now, counting from the oldest.
     *
     * @param remote the same range that {@link #copiedEndOffset} was given in this round
     */
    int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs);

    /** Returns whether the broker may delete the local segments that this hold keeps, if it needs their space. Any thread. */
    default boolean yieldsToDiskSpace() {
        return false;
    }

    /** Called when the broker deletes the local segments before an offset for their space, without asking this hold. */
    default void onGivenUp(long endOffset) {}

    /** Returns why DeleteRecords may not remove the records before an offset; normally empty. Any thread. */
    default Optional<String> deletionError(long beforeOffset) {
        return Optional.empty();
    }

    /** Returns what lets the log cleaner remove the records that this hold no longer needs; normally empty. */
    default Optional<LiveRecords> liveRecords() {
        return Optional.empty();
    }

    /** Creates a hold on the partition's expired remote segments, which is confined to the caller. Any thread. */
    default RetentionHold newRemoteHold() {
        return RetentionHold.NONE;
    }
}
