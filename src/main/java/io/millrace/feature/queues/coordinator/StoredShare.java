package io.millrace.feature.queues.coordinator;

import java.util.List;

/** The state of one share partition as built from its snapshot and update records. Owned by {@link ShareCoordinator}. */
final class StoredShare {
    private final OffsetRuns<PersistedState> runs = new OffsetRuns<>();
    private int snapshotNumber;
    private int updatesSinceSnapshot;
    private int stateEpoch;
    private int leaderEpoch;
    private long startOffset;
    private long settledCount;
    private long createdMs;
    private long checkpoint = -1;

    /** The persisted state of a record. */
    private record PersistedState(RecordState state, int deliveries) {}

    StoredShare(ShareEvent.Snapshot snapshot) {
        ShareState state = snapshot.state();
        snapshotNumber = snapshot.number();
        stateEpoch = state.stateEpoch();
        leaderEpoch = state.leaderEpoch();
        startOffset = state.startOffset();
        settledCount = state.settledCount();
        createdMs = snapshot.createdMs();
        state.runs().forEach(this::put);
    }

    /** Applies an update. Records written by Kafka may omit unchanged fields. */
    void update(ShareEvent.Update update) {
        updatesSinceSnapshot++;
        leaderEpoch = Math.max(leaderEpoch, update.leaderEpoch());
        startOffset = update.startOffset() == ShareState.UNSET ? startOffset : update.startOffset();
        settledCount = update.settledCount();
        update.changes().forEach(this::put);
        runs.removeBelow(startOffset);
    }

    private void put(StoredRun run) {
        if (run.last() >= startOffset) {
            runs.put(Math.max(run.first(), startOffset), run.last(), new PersistedState(run.state(), run.deliveries()));
        }
    }

    int runCount() {
        return runs.size();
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

    /** Returns the checkpoint round in which this was last written. Soft state, unknown after a failover. */
    long checkpoint() {
        return checkpoint;
    }

    void writtenIn(long round) {
        checkpoint = round;
    }

    long createdMs() {
        return createdMs;
    }

    ShareState state() {
        List<StoredRun> stored = runs.all().stream()
                .map(run -> new StoredRun(
                        run.first(),
                        run.last(),
                        run.value().state(),
                        run.value().deliveries()))
                .toList();
        return new ShareState(stateEpoch, leaderEpoch, startOffset, settledCount, stored);
    }
}
