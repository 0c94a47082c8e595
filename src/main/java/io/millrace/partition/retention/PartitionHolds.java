package io.millrace.partition.retention;

import static io.millrace.log.RetentionHold.OffsetRange.countBefore;

import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.metadata.RemoteLogRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retention holds of one partition. A segment is deleted only if all of them release it. If the topic's config asks
 * for a hold that no feature of this build provides, nothing expires, and only DeleteRecords removes records.
 *
 * <p>Thread-safe because the list of holds never changes. {@link PartitionHold} says where each hold may be used.
 */
public final class PartitionHolds {
    private static final Logger log = LoggerFactory.getLogger(PartitionHolds.class);

    private final PartitionLog partitionLog;
    private final List<PartitionHold> holds;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile List<OffsetRange> yieldable = List.of();

    public PartitionHolds(PartitionLog partitionLog, List<PartitionHold.Factory> factories) {
        this.partitionLog = partitionLog;
        this.holds =
                factories.stream().map(factory -> factory.create(partitionLog)).toList();
    }

    /** Returns the hold that the calling feature provided. */
    public <H extends PartitionHold> H get(Class<H> type) {
        for (PartitionHold hold : holds) {
            if (type.isInstance(hold)) {
                return type.cast(hold);
            }
        }
        throw new IllegalStateException(partitionLog.topicPartition() + " was opened without a " + type.getName());
    }

    /** Returns the lowest {@link PartitionHold#copiedEndOffset}. */
    public long copiedEndOffset(Optional<RemoteLogRange> remote) {
        return holds.stream()
                .mapToLong(hold -> hold.copiedEndOffset(remote))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the combined hold on local segments for one round of retention.
     *
     * @param giveUpBefore the offset before which the holds that yield to disk space keep nothing; normally 0
     */
    public RetentionHold localHold(Optional<RemoteLogRange> remote, long giveUpBefore) {
        return (expired, nowMs) -> {
            int allowed = isHoldMissing() ? countBefore(expired, partitionLog.logStartOffset()) : expired.size();
            for (PartitionHold hold : holds) {
                if (!hold.yieldsToDiskSpace()) {
                    allowed = hold.deletableCount(expired.subList(0, allowed), remote, nowMs);
                }
            }
            int givenUp = countBefore(expired.subList(0, allowed), giveUpBefore);
            int count = allowed;
            for (PartitionHold hold : holds) {
                if (hold.yieldsToDiskSpace()) {
                    if (givenUp > 0) {
                        hold.onGivenUp(expired.get(givenUp - 1).endOffset());
                    }
                    count = givenUp + hold.deletableCount(expired.subList(givenUp, count), remote, nowMs);
                }
            }
            yieldable = expired.subList(count, allowed).stream()
                    .filter(range -> range.sizeBytes() > 0)
                    .toList();
            return count;
        };
    }

    /** Returns the segments that the last round of retention kept only for holds that yield to disk space, oldest first. Any thread. */
    public List<OffsetRange> yieldableSegments() {
        return yieldable;
    }

    /** Records that no further round will run, so that the disk space policy turns to other partitions. */
    public void onRetentionEnded() {
        yieldable = List.of();
    }

    /** Creates the combined hold on remote segments, which is confined to the caller. */
    public RetentionHold newRemoteHold() {
        List<RetentionHold> remoteHolds =
                holds.stream().map(PartitionHold::newRemoteHold).toList();
        return (expired, nowMs) -> {
            int count = isHoldMissing() ? 0 : expired.size();
            for (RetentionHold hold : remoteHolds) {
                count = hold.deletableCount(expired.subList(0, count), nowMs);
            }
            return count;
        };
    }

    /** Returns why the cleanup policy or a {@link PartitionHold#deletionError hold} forbids DeleteRecords. Any thread. */
    public Optional<String> deletionError(long beforeOffset) {
        if (!partitionLog.config().cleanupDelete()) {
            return Optional.of(partitionLog.topicPartition()
                    + " is compacted (cleanup.policy=compact), so its records cannot be deleted by offset");
        }
        if (partitionLog.config().schedule().enabled() && isHoldMissing()) {
            return Optional.of(partitionLog.topicPartition() + " belongs to a schedule topic, and this build cannot"
                    + " determine which of its records are pending. Run a build that includes schedules.");
        }
        return holds.stream()
                .flatMap(hold -> hold.deletionError(beforeOffset).stream())
                .findFirst();
    }

    /** Returns the first {@link PartitionHold#liveRecords}. */
    public Optional<LiveRecords> liveRecords() {
        return holds.stream().flatMap(hold -> hold.liveRecords().stream()).findFirst();
    }

    private boolean isHoldMissing() {
        for (String key : partitionLog.config().retentionHoldKeys()) {
            if (holds.stream().noneMatch(hold -> hold.configKey().equals(key))) {
                if (!warned.getAndSet(true)) {
                    log.warn(
                            "{}: retention is suspended, because the topic sets {} and this build does not include"
                                    + " that feature. Run a build that includes it, or disable it for the topic",
                            partitionLog.topicPartition(),
                            key);
                }
                return true;
            }
        }
        return false;
    }
}
