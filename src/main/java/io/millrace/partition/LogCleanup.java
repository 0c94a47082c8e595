package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.log.LogPosition;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.compaction.CleaningPlan;
import io.millrace.log.compaction.CleaningPolicy;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.log.compaction.LogCleaner;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.retention.PartitionHolds;
import io.millrace.partition.role.ReplicaRole;
import io.millrace.partition.role.ReplicaState;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the size of a partition's log: DeleteRecords, retention, and the owner's steps of compaction. Owned by the
 * partition's context.
 */
final class LogCleanup {
    private static final Logger log = LoggerFactory.getLogger(LogCleanup.class);

    private final HostedPartition partition;
    private final ReplicaState state;
    private final PartitionLog partitionLog;
    private final StorageHealth health;
    private final PartitionHolds holds;

    LogCleanup(HostedPartition partition, ReplicaState state, StorageHealth health) {
        this.partition = partition;
        this.state = state;
        this.holds = partition.holds();
        this.partitionLog = partition.log();
        this.health = health;
    }

    /**
     * Advances the log start offset to {@code beforeOffset}, or to the high watermark for -1, and returns that offset.
     */
    Outcome<Long> deleteRecords(long beforeOffset, long highWatermark) {
        long target = beforeOffset == -1 ? highWatermark : beforeOffset;
        Optional<String> forbidden = holds.deletionError(Math.min(target, highWatermark));
        if (forbidden.isPresent()) {
            return Outcome.refused(OperationError.Reason.POLICY_VIOLATION, forbidden.get());
        }
        if (target < 0 || target > highWatermark) {
            return Outcome.refused(
                    OperationError.Reason.OFFSET_OUT_OF_RANGE,
                    partitionLog.topicPartition() + ": cannot delete records before offset " + target
                            + ", because the high watermark is " + highWatermark);
        }
        try {
            partitionLog.trimmer().advanceLogStart(target);
            return Outcome.done(target);
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.storageError("could not advance the log start offset", failure));
        }
    }

    /** Deletes the expired segments that are not held. After a failure they remain until the next round. */
    void applyRetention() {
        applyRetention(0, false);
    }

    /** As {@link #applyRetention()}, but readers keep no whole segment, and the holds that yield to disk space none before an offset. */
    void reclaimSpace(long giveUpBefore) {
        applyRetention(giveUpBefore, true);
    }

    private void applyRetention(long giveUpBefore, boolean needsSpace) {
        if (state.down()) {
            return;
        }
        Optional<RemoteLogRange> remote = partition.remoteRange();
        try {
            partitionLog
                    .trimmer()
                    .applyRetention(
                            state.highWatermark(),
                            holds.copiedEndOffset(remote),
                            holds.localHold(remote, giveUpBefore),
                            readerLimit(remote, needsSpace));
        } catch (IOException failure) {
            log.warn(
                    "{}: failed to apply retention in {}: {}",
                    partitionLog.topicPartition(),
                    partitionLog.directory(),
                    failure.toString());
        }
        if (state.isServing()) {
            state.leader().onDeleted(partitionLog.logStartOffset());
        }
    }

    /** Readers need no local segment whose records remain in remote storage. */
    private RetentionHold.Limit readerLimit(Optional<RemoteLogRange> remote, boolean needsSpace) {
        if (remote.filter(range -> !range.isEmpty()).isPresent()) {
            return RetentionHold.Limit.NONE;
        }
        return (expired, released) -> {
            long keptFrom = partition
                    .readers()
                    .release(
                            partitionLog.logStartOffset(),
                            OffsetRange.endOfFirst(expired.size(), expired),
                            OffsetRange.endOfFirst(released, expired),
                            state.role() instanceof ReplicaRole.Leader);
            return expired.stream()
                    .filter(range -> needsSpace && range.sizeBytes() > 0)
                    .mapToLong(OffsetRange::endOffset)
                    .reduce(keptFrom, Math::max);
        };
    }

    void expireProducers() {
        if (!state.down()) {
            partitionLog.producers().expireProducers();
        }
    }

    /** Releases producer state if the broker needs the heap. */
    void releaseIdleResources() {
        if (!state.down()) {
            partitionLog.releaseIdleResources();
        }
    }

    /** Returns the plan for the next compaction, if one is due. See {@code Compaction} for the other steps. */
    Optional<CleaningPlan> planCompaction(long nowMs) {
        if (state.down()) {
            return Optional.empty();
        }
        updateFullyReplicatedOffset();
        LogPosition lastStable = partition.snapshot().lastStable();
        try {
            partitionLog.trimmer().rollForCompaction();
            OptionalLong checkpoint = OptionalLong.of(partitionLog.swap().firstDirtyOffset());
            Optional<LiveRecords> live = holds.liveRecords();
            return live.isPresent()
                    ? CleaningPolicy.plan(partitionLog, checkpoint, lastStable, nowMs, live)
                    : CleaningPolicy.plan(partitionLog, checkpoint, lastStable, nowMs);
        } catch (IOException | CorruptRecordException failure) {
            log.warn(
                    "{}: failed to check whether the log needs compaction: {}",
                    partitionLog.topicPartition(),
                    failure.toString());
            return Optional.empty();
        }
    }

    private void updateFullyReplicatedOffset() {
        if (state.role() instanceof ReplicaRole.Leader leader) {
            partitionLog.setFullyReplicatedOffset(leader.state().fullyReplicatedOffset());
        }
    }

    /** Swaps in the cleaned segments and returns whether all were installed. */
    boolean installCompacted(LogCleaner.Cleaned cleaned) {
        if (state.retired()) {
            return false;
        }
        updateFullyReplicatedOffset();
        try {
            Optional<LiveRecords> live = holds.liveRecords();
            boolean followerNeedsTombstones =
                    state.isServing() && partitionLog.fullyReplicatedOffset() < cleaned.tombstoneWatermark();
            if (followerNeedsTombstones
                    || (live.isPresent()
                            && CleaningPolicy.cleanableEndOffset(partitionLog, live.get())
                                    < cleaned.firstDirtyOffset())) {
                // A new reader, such as an added replica, could get a record but miss the one that made it obsolete.
                LogCleaner.discard(cleaned.segments());
                return false;
            }
            return LogCleaner.install(partitionLog, cleaned);
        } catch (IOException failure) {
            log.warn(
                    "{}: failed to swap in the compacted segments: {}",
                    partitionLog.topicPartition(),
                    failure.toString());
            return false;
        }
    }
}
