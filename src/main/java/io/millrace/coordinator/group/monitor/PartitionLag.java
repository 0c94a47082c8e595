package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.Optional;

/**
 * A group's lag in one partition. Immutable. No value is negative: the log offsets are fetched after the committed
 * offset, and impossible values are clamped to zero.
 *
 * @param committed the next offset to consume, or empty if none is committed
 * @param log empty if the partition leader could not be queried
 * @param lag the unconsumed offsets up to the last stable offset; 0 if they hold only markers and aborted records
 * @param lagMs the age of the first unconsumed record, or 0 if there is none
 * @param unstable the records above the last stable offset, which wait for a transaction to end
 * @param lost the records that retention deleted before they were consumed
 */
public record PartitionLag(
        TopicPartition partition,
        Optional<String> ownerId,
        Optional<Long> committed,
        Optional<Long> sinceCommitMs,
        Optional<LogView> log,
        Optional<Long> lag,
        Optional<Long> lagMs,
        long unstable,
        long lost) {

    /** Computes the lag of a committed offset from log offsets that were fetched after it. */
    public static PartitionLag of(PartitionView position, Optional<LogView> log, long nowMs) {
        Optional<Long> committed = position.committed().map(CommittedOffset::offset);
        Optional<Long> sinceCommitMs = position.committed().map(at -> Math.max(0, nowMs - at.commitTimestampMs()));
        Optional<Long> lag = committed.flatMap(from -> log.map(view -> view.lagOf(from)));
        Optional<Long> lagMs = lag.flatMap(records -> lagMs(records, log, nowMs));
        return new PartitionLag(
                position.partition(),
                position.ownerId(),
                committed,
                sinceCommitMs,
                log,
                lag,
                lagMs,
                log.map(view -> Math.max(0, view.highWatermark() - view.lastStableOffset()))
                        .orElse(0L),
                committed
                        .flatMap(from -> log.map(view -> Math.max(0, view.logStartOffset() - from)))
                        .orElse(0L));
    }

    private static Optional<Long> lagMs(long records, Optional<LogView> log, long nowMs) {
        return records == 0
                ? Optional.of(0L)
                : log.flatMap(LogView::firstUnconsumed).map(unread -> Math.max(0, nowMs - unread.timestampMs()));
    }
}
