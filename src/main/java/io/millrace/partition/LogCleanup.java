package io.millrace.partition;

import io.millrace.cluster.TierMark;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.config.TableSettings;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.record.CorruptRecordException;
import io.millrace.storage.LogPosition;
import io.millrace.storage.PartitionLog;
import io.millrace.storage.RetentionHold;
import io.millrace.storage.compaction.CleaningPlan;
import io.millrace.storage.compaction.CleaningPolicy;
import io.millrace.storage.compaction.LogCleaner;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a partition's log from growing for ever: deletion on demand, retention, the owner's steps of compaction. Owned by the
 * partition's context. */
final class LogCleanup {
    private static final Logger log = LoggerFactory.getLogger(LogCleanup.class);

    private final PartitionLog partitionLog;
    private final StorageHealth health;
    private final TableHold tableHold = new TableHold();

    LogCleanup(PartitionLog partitionLog, StorageHealth health) {
        this.partitionLog = partitionLog;
        this.health = health;
    }

    /** Moves the log start up to {@code beforeOffset}, or to the high watermark for -1; returns that offset. */
    Outcome<Long> deleteRecords(long beforeOffset, long highWatermark) {
        if (!partitionLog.config().cleanupDelete()) {
            return Outcome.refused(
                    Refusal.Reason.POLICY_VIOLATION,
                    partitionLog.topicPartition()
                            + " is compacted (cleanup.policy=compact): its records go by key, not by offset");
        }
        long target = beforeOffset == -1 ? highWatermark : beforeOffset;
        if (target < 0 || target > highWatermark) {
            return Outcome.refused(
                    Refusal.Reason.OFFSET_OUT_OF_RANGE,
                    partitionLog.topicPartition() + ": cannot delete before offset " + target
                            + ", the high watermark is " + highWatermark);
        }
        try {
            partitionLog.advanceLogStart(target);
            return Outcome.done(target);
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.refusal("could not move the log start", failure));
        }
    }

    /**
     * Deletes what retention says is over; a failure leaves the segments for the next round.
     *
     * @param mark how far the table has come that the topic is as well, if it is one
     */
    void applyRetention(long highWatermark, Optional<TierMark> tier, StoreHold storeHold, TableMark mark) {
        long storeEnd = tier.map(TierMark::endOffset).orElse(0L);
        TableSettings table = partitionLog.config().table();
        Optional<TierMark> copies = tier.filter(
                stored -> !stored.isEmpty() && partitionLog.config().tier().enabled());
        RetentionHold hold = (expired, nowMs) -> tableHold.release(
                expired.subList(
                        0,
                        copies.map(stored -> storeHold.release(expired, stored)).orElse(expired.size())),
                Math.max(partitionLog.logStartOffset(), Math.max(storeEnd, mark.endOffset())),
                table.enabled() && !mark.isCramped() ? table.holdRetentionMs() : 0,
                nowMs);
        try {
            partitionLog.applyRetention(highWatermark, copiedEnd(tier), hold);
        } catch (IOException failure) {
            log.warn(
                    "{} retention failed in {}: {}",
                    partitionLog.topicPartition(),
                    partitionLog.directory(),
                    failure.toString());
        }
    }

    /**
     * Where the copies in the object store end. When no more are made, the rest of the log goes as if there were none, but not before what is
     * older.
     */
    private long copiedEnd(Optional<TierMark> tier) {
        boolean nothingOlder = tier.isEmpty() || tier.get().isEmpty();
        return partitionLog.config().tier().copyDisabled() && nothingOlder
                ? Long.MAX_VALUE
                : tier.filter(stored -> !stored.isGivenUp())
                        .map(TierMark::endOffset)
                        .orElse(0L);
    }

    /** Makes the log's file as short as it can be, when it is not busy any more. */
    void giveSpaceBack() {
        try {
            partitionLog.giveSpaceBack();
        } catch (IOException failure) {
            log.warn(
                    "{} keeps unused space in {} until its next append: {}",
                    partitionLog.topicPartition(),
                    partitionLog.directory(),
                    failure.toString());
        }
    }

    /** What to compact now, if anything; see {@code Compaction} for the other steps. */
    Optional<CleaningPlan> planCompaction(OptionalLong checkpoint, LogPosition lastStable, long nowMs) {
        try {
            partitionLog.rollForCompaction();
            return CleaningPolicy.plan(partitionLog, checkpoint, lastStable, nowMs);
        } catch (IOException | CorruptRecordException failure) {
            log.warn("{} cannot be looked at for compaction: {}", partitionLog.topicPartition(), failure.toString());
            return Optional.empty();
        }
    }

    /** Puts compacted segments in place; returns whether all of them are. */
    boolean installCompacted(LogCleaner.Cleaned cleaned) {
        try {
            return LogCleaner.install(partitionLog, cleaned);
        } catch (IOException failure) {
            log.warn(
                    "{} compacted segments could not be put in place: {}",
                    partitionLog.topicPartition(),
                    failure.toString());
            return false;
        }
    }
}
