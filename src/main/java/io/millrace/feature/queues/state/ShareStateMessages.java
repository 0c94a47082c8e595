package io.millrace.feature.queues.state;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredLock;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The inter-broker share state request. In its records, {@code reserved} is a byte that is always 1. Stateless. */
final class ShareStateMessages {
    static final PeerRequest<ShareCommand, ShareState> COMMAND = new PeerRequest<>(
            "share-state",
            WireFormat.SHORT_STRINGS
                    .variants(
                            ShareCommand.class,
                            ShareCommand.Initialize.class,
                            ShareCommand.Read.class,
                            ShareCommand.Write.class,
                            ShareCommand.Delete.class,
                            ShareCommand.ReadDelays.class,
                            ShareCommand.ReadPage.class)
                    .omit(ShareTotals.class, "compactedBelow", Optional.empty())
                    .convert(ShareCommand.Write.class, Write.class, Write::of, Write::restore)
                    .convert(ShareState.class, State.class, State::of, State::restore)) {};

    private ShareStateMessages() {}

    private record Run(long first, long last, byte state, short deliveries) {
        static List<Run> of(List<StoredRun> runs) {
            return runs.stream()
                    .map(run ->
                            new Run(run.first(), run.last(), (byte) run.state().code(), (short) run.deliveries()))
                    .toList();
        }

        /** @param dueMs one for each run */
        static List<StoredRun> restore(List<Run> runs, List<Long> dueMs, Optional<List<Optional<StoredLock>>> locks) {
            return IntStream.range(0, runs.size())
                    .mapToObj(index -> runs.get(index).restore(dueMs.get(index), locks.flatMap(all -> all.get(index))))
                    .toList();
        }

        StoredRun restore(long dueMs, Optional<StoredLock> lock) {
            return new StoredRun(first, last, RecordState.of(state), deliveries, dueMs, lock);
        }
    }

    private static List<Long> dueTimes(List<StoredRun> runs) {
        return runs.stream().map(StoredRun::dueMs).toList();
    }

    private static Optional<List<Optional<StoredLock>>> locksOf(List<StoredRun> runs) {
        return Optional.of(runs.stream().map(StoredRun::lock).toList())
                .filter(locks -> locks.stream().anyMatch(Optional::isPresent));
    }

    private record Write(
            ShareKey key,
            int stateEpoch,
            int leaderEpoch,
            long startOffset,
            long completedCount,
            List<Run> changes,
            boolean reserved,
            Optional<ShareTotals> totals,
            List<Long> dueMs,
            Optional<Long> compactedBelow,
            Optional<List<Optional<StoredLock>>> locks) {
        static Write of(ShareCommand.Write write) {
            return new Write(
                    write.key(),
                    write.stateEpoch(),
                    write.leaderEpoch(),
                    write.startOffset(),
                    write.completedCount(),
                    Run.of(write.changes()),
                    true,
                    write.totals(),
                    dueTimes(write.changes()),
                    write.totals().flatMap(ShareTotals::compactedBelow),
                    locksOf(write.changes()));
        }

        ShareCommand.Write restore() {
            return new ShareCommand.Write(
                    key,
                    stateEpoch,
                    leaderEpoch,
                    startOffset,
                    completedCount,
                    Run.restore(changes, dueMs, locks),
                    totals.map(counts -> counts.withCompactedBelow(compactedBelow)));
        }
    }

    private record State(
            int stateEpoch,
            int leaderEpoch,
            long startOffset,
            long settledCount,
            List<Run> runs,
            boolean reserved,
            ShareTotals totals,
            List<Long> dueMs,
            long unlistedOffset,
            long delayedCount,
            Optional<Long> compactedBelow,
            Optional<List<Optional<StoredLock>>> locks) {
        static State of(ShareState state) {
            return new State(
                    state.stateEpoch(),
                    state.leaderEpoch(),
                    state.startOffset(),
                    state.settledCount(),
                    Run.of(state.runs()),
                    true,
                    state.totals(),
                    dueTimes(state.runs()),
                    state.unlistedOffset(),
                    state.delayedCount(),
                    state.totals().compactedBelow(),
                    locksOf(state.runs()));
        }

        ShareState restore() {
            return new ShareState(
                    stateEpoch,
                    leaderEpoch,
                    startOffset,
                    settledCount,
                    Run.restore(runs, dueMs, locks),
                    totals.withCompactedBelow(compactedBelow),
                    unlistedOffset,
                    delayedCount);
        }
    }
}
