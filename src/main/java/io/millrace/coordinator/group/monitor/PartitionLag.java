package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.Optional;

/**
 * A group's lag in one partition. Immutable. No value is negative: the log offsets are fetched after the committed
 * offset, and impossible values are clamped to zero.
 *
 * @param committed the committed offset or the share-partition start offset, if there is one
 * @param start empty if the group coordinator has a committed offset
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
        Optional<StartOffset> start,
        Optional<Long> sinceCommitMs,
        Optional<LogView> log,
        Optional<Long> lag,
        Optional<Long> lagMs,
        long unstable,
        long lost,
        Health health) {

    /** Computes the lag of a committed offset from log offsets that were fetched after it. */
    public static PartitionLag of(PartitionView view, Optional<LogView> log, long nowMs) {
        return of(view, StartOffset.Missing.NOT_OBSERVED, log, nowMs);
    }

    /** Computes the lag of the committed offset or, if there is none, of {@code fallback}. The health is not evaluated yet. */
    public static PartitionLag of(PartitionView view, StartOffset fallback, Optional<LogView> log, long nowMs) {
        Optional<StartOffset> start = view.committed().isPresent() ? Optional.empty() : Optional.of(fallback);
        Optional<Long> from = view.committed().map(CommittedOffset::offset).or(fallback::from);
        Optional<Long> committed = from.filter(offset -> start.isEmpty() || fallback instanceof StartOffset.Shared);
        Optional<Long> lag = from.flatMap(offset -> log.map(found -> found.lagOf(offset + completed(start))));
        boolean assumed = start.equals(Optional.of(StartOffset.Missing.NOT_OBSERVED));
        return new PartitionLag(
                view.partition(),
                view.ownerId(),
                committed,
                start,
                view.committed().map(at -> Math.max(0, nowMs - at.commitTimestampMs())),
                log,
                lag,
                lag.filter(records -> records == 0 || !assumed).flatMap(records -> lagMs(records, log, nowMs)),
                log.map(found -> Math.max(0, found.highWatermark() - found.lastStableOffset()))
                        .orElse(0L),
                committed
                        .flatMap(offset ->
                                log.map(found -> Math.max(0, found.logStartOffset() - offset - completed(start))))
                        .orElse(0L),
                Health.UNKNOWN);
    }

    /** An assumed lag has an age only once the partition is unhealthy. Until then, its records may have been skipped on purpose. */
    PartitionLag withHealth(Health evaluated, long nowMs) {
        Optional<Long> ageMs =
                evaluated.status().isUnhealthy() ? lag.flatMap(records -> lagMs(records, log, nowMs)) : lagMs;
        return new PartitionLag(
                partition, ownerId, committed, start, sinceCommitMs, log, lag, ageMs, unstable, lost, evaluated);
    }

    /** Returns false if the partition leader or the share coordinator did not respond. */
    public boolean isLagKnown() {
        return lag.isPresent() || start.equals(Optional.of(StartOffset.Missing.NOT_STARTED));
    }

    /** Returns whether the lag is only an upper bound, because it is not known where the consumer started. */
    public boolean isLagAssumed() {
        return start.equals(Optional.of(StartOffset.Missing.NOT_OBSERVED));
    }

    /**
     * Returns the retained records that a consumer with {@code auto.offset.reset=latest}, the default, would skip, because the
     * committed offset is out of range. A share group skips none: it continues at the log start offset.
     */
    public long wouldSkip() {
        return lost > 0 && start.isEmpty() ? lag.orElse(0L) : 0;
    }

    /** Returns the offset of the first unconsumed record that the log still has. */
    public Optional<Long> nextOffset() {
        return from().map(offset ->
                Math.max(offset, log.map(LogView::logStartOffset).orElse(0L)));
    }

    /** Returns whether the group has consumed everything before an open transaction, and nothing after its start. */
    boolean awaitsTransaction() {
        return unstable > 0
                && lag.equals(Optional.of(0L))
                && consumed() <= log.orElseThrow().lastStableOffset();
    }

    /** Returns the record that holds back at least half of the lag, in a group that is ordered by key. */
    Optional<BlockingRecord> blockingRecord() {
        return start.orElse(null) instanceof StartOffset.Shared shared
                ? shared.blocking().filter(record -> record.heldBack() >= lag.orElse(0L) / 2)
                : Optional.empty();
    }

    /** Returns the part of the lag that a consumer could process now, or 0 if the lag is unknown. */
    long dueLag() {
        return Math.max(0, lag.orElse(0L) - delayed());
    }

    long delayed() {
        return start.orElse(null) instanceof StartOffset.Shared shared ? shared.delayed() : 0;
    }

    boolean hasExtendedLock() {
        return start.orElse(null) instanceof StartOffset.Shared shared && shared.extended();
    }

    Optional<String> bound() {
        return start.orElse(null) instanceof StartOffset.Shared shared ? shared.bound() : Optional.empty();
    }

    /** Returns a number that grows by one with each consumed record. */
    long consumed() {
        return from().orElse(0L) + completed(start);
    }

    /** A partition that is losing records also has the status of its progress. */
    boolean has(HealthStatus status) {
        return health.status() == status || health.progress() == status;
    }

    private Optional<Long> from() {
        return committed.or(() -> start.flatMap(StartOffset::from));
    }

    private static long completed(Optional<StartOffset> start) {
        return start.orElse(null) instanceof StartOffset.Shared shared ? shared.completed() : 0;
    }

    private static Optional<Long> lagMs(long records, Optional<LogView> log, long nowMs) {
        return records == 0
                ? Optional.of(0L)
                : log.flatMap(LogView::firstUnconsumed).map(unread -> Math.max(0, nowMs - unread.timestampMs()));
    }
}
