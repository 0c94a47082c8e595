package io.millrace.feature.queues.coordinator;

import io.millrace.common.file.Pages;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of one share partition as built from its snapshot and update records. Owned by {@link ShareCoordinator}. */
final class StoredShare {
    /** The delayed runs in one record or response, which is then about 300 KB. */
    private static final int DELAYS_PER_PAGE = 10_000;

    private static final int RUN_BYTES = 120;
    private static final int LOCKED_RUN_BYTES = 260;

    private static final PersistedState COMPLETED = PersistedState.of(Delivery.COMPLETED);

    private final Pages pages;
    private OffsetRuns<PersistedState> runs = new OffsetRuns<>();

    /** Null until it is needed, because most partitions have no delays. */
    private @Nullable DelayedRuns delays;

    private boolean mayHaveLocks;
    private int snapshotNumber;
    private int updatesSinceSnapshot;
    private int stateEpoch;
    private int leaderEpoch;
    private long startOffset;
    private long settledCount;
    private ShareTotals totals = ShareTotals.ZERO;
    private long createdMs;
    private long checkpoint = -1;
    private long checkpointOffset;

    /** The persisted state of a record. */
    private record PersistedState(RecordState state, int deliveries, long dueMs, Optional<StoredLock> lock) {
        static PersistedState of(Delivery delivery) {
            return new PersistedState(delivery.state(), delivery.count(), delivery.untilMs(), Optional.empty());
        }

        StoredRun at(Run<?> run) {
            return new StoredRun(run.first(), run.last(), state, deliveries, dueMs, lock);
        }
    }

    StoredShare(Pages pages) {
        this.pages = pages;
    }

    /** Applies a snapshot. It replaces everything but the delays that it does not list. */
    void reset(ShareEvent.Snapshot snapshot) {
        ShareState state = snapshot.state();
        snapshotNumber = snapshot.number();
        updatesSinceSnapshot = 0;
        stateEpoch = state.stateEpoch();
        leaderEpoch = state.leaderEpoch();
        startOffset = state.startOffset();
        settledCount = state.settledCount();
        totals = state.totals();
        createdMs = snapshot.createdMs();
        runs = new OffsetRuns<>();
        mayHaveLocks = false;
        removeDelays(0, state.unlistedOffset() - 1);
        state.runs().forEach(this::put);
    }

    /** Applies an update. Records written by Kafka may omit unchanged fields. */
    void update(ShareEvent.Update update) {
        updatesSinceSnapshot++;
        leaderEpoch = Math.max(leaderEpoch, update.leaderEpoch());
        startOffset = update.startOffset() == ShareState.UNSET ? startOffset : update.startOffset();
        settledCount = update.settledCount();
        totals = update.totals().orElse(totals);
        for (StoredRun run : update.changes()) {
            removeDelays(run.first(), run.last());
            put(run);
        }
        runs.removeBelow(startOffset);
        removeDelays(0, startOffset - 1);
    }

    private void put(StoredRun run) {
        if (run.last() < startOffset) {
            return;
        }
        long first = Math.max(run.first(), startOffset);
        mayHaveLocks |= run.lock().isPresent();
        if (run.isDelayed()) {
            delays = delays == null ? new DelayedRuns(pages) : delays;
            delays.put(first, run.last(), Delivery.released(run.deliveries(), run.dueMs(), 0));
        }
        runs.put(
                first,
                run.last(),
                run.isDelayed() ? COMPLETED : new PersistedState(run.state(), run.deliveries(), 0, run.lock()));
    }

    private void removeDelays(long first, long last) {
        if (delays != null) {
            delays.remove(first, last);
        }
    }

    /** Releases what is outside the heap. */
    void close() {
        if (delays != null) {
            delays.close();
        }
    }

    boolean hasArchiving() {
        for (Run<PersistedState> run : runs.inOrder()) {
            if (run.value().state() == RecordState.ARCHIVING) {
                return true;
            }
        }
        return false;
    }

    /** Returns the heap of the runs and delays. */
    long heapBytes() {
        return (long) runs.size() * (mayHaveLocks ? LOCKED_RUN_BYTES : RUN_BYTES)
                + (delays == null ? 0 : delays.heapBytes());
    }

    int stateEpoch() {
        return stateEpoch;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int snapshotNumber() {
        return snapshotNumber;
    }

    int updatesSinceSnapshot() {
        return updatesSinceSnapshot;
    }

    long createdMs() {
        return createdMs;
    }

    /** Returns whether a checkpoint round has written the snapshot. Soft state, unknown after a failover. */
    boolean isBegunIn(long round) {
        return checkpoint == round;
    }

    boolean isWrittenIn(long round) {
        return isBegunIn(round) && checkpointOffset == ShareState.ALL_LISTED;
    }

    /** Returns the offset from which the checkpoint has yet to write the delays. */
    long checkpointOffset() {
        return checkpointOffset;
    }

    void writtenIn(long round, long unlistedOffset) {
        checkpoint = round;
        checkpointOffset = unlistedOffset;
    }

    long delayedCount(long nowMs) {
        return delays == null ? 0 : delays.countDueAfter(nowMs);
    }

    /** Returns the state without its runs. */
    ShareState summary() {
        return state(List.of(), ShareState.ALL_LISTED, 0);
    }

    /** Returns the state with all runs, of which the first {@code listedDelays} delayed ones are shown as such. */
    ShareState state(int listedDelays, long delayedCount) {
        if (delays == null) {
            return state(stored(runs.all()), ShareState.ALL_LISTED, delayedCount);
        }
        long unlisted = offsetAfter(delays, delays.within(0, Long.MAX_VALUE, listedDelays));
        List<Run<PersistedState>> all = new ArrayList<>(delays.overlay(runs, 0, unlisted - 1, PersistedState::of));
        all.addAll(runs.within(unlisted, Long.MAX_VALUE));
        return state(stored(all), unlisted, delayedCount);
    }

    /** Returns the state with only the next delayed runs from an offset on. */
    ShareState delaysFrom(long offset) {
        if (delays == null) {
            return summary();
        }
        List<Run<Delivery>> page = delays.within(offset, Long.MAX_VALUE, DELAYS_PER_PAGE);
        return state(
                page.stream().map(run -> PersistedState.of(run.value()).at(run)).toList(),
                offsetAfter(delays, page),
                0);
    }

    /** Returns the state with the next runs from an offset on. About half of them can be delayed ones. */
    ShareState pageFrom(long offset) {
        if (delays == null) {
            return state(stored(runs.within(offset, Long.MAX_VALUE)), ShareState.ALL_LISTED, 0);
        }
        long unlisted = offsetAfter(delays, delays.within(offset, Long.MAX_VALUE, DELAYS_PER_PAGE / 2));
        return state(stored(delays.overlay(runs, offset, unlisted - 1, PersistedState::of)), unlisted, 0);
    }

    private static long offsetAfter(DelayedRuns delays, List<Run<Delivery>> page) {
        return page.isEmpty()
                ? ShareState.ALL_LISTED
                : delays.firstOffsetFrom(page.get(page.size() - 1).last() + 1);
    }

    private static List<StoredRun> stored(List<Run<PersistedState>> runs) {
        return runs.stream().map(run -> run.value().at(run)).toList();
    }

    private ShareState state(List<StoredRun> listed, long unlistedOffset, long delayedCount) {
        return new ShareState(
                stateEpoch, leaderEpoch, startOffset, settledCount, listed, totals, unlistedOffset, delayedCount);
    }
}
