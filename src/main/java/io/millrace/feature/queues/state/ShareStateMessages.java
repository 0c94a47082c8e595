package io.millrace.feature.queues.state;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The inter-broker share state request. Version 0.4 has no due times and totals, so they follow its fields as an extension. Stateless. */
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
                            ShareCommand.ReadDelays.class)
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

        /** @param dueMs one for each run, or none */
        static List<StoredRun> restore(List<Run> runs, List<Long> dueMs) {
            return IntStream.range(0, runs.size())
                    .mapToObj(index -> runs.get(index).restore(dueMs.isEmpty() ? 0 : dueMs.get(index)))
                    .toList();
        }

        StoredRun restore(long dueMs) {
            return new StoredRun(first, last, RecordState.of(state), deliveries, dueMs);
        }
    }

    private static List<Long> dueTimes(List<StoredRun> runs) {
        return runs.stream().map(StoredRun::dueMs).toList();
    }

    private record Write(
            ShareKey key,
            int stateEpoch,
            int leaderEpoch,
            long startOffset,
            long completedCount,
            List<Run> changes,
            Optional<WriteExtension> extension) {
        record WriteExtension(Optional<ShareTotals> totals, List<Long> dueMs) {}

        static Write of(ShareCommand.Write write) {
            return new Write(
                    write.key(),
                    write.stateEpoch(),
                    write.leaderEpoch(),
                    write.startOffset(),
                    write.completedCount(),
                    Run.of(write.changes()),
                    Optional.of(new WriteExtension(write.totals(), dueTimes(write.changes()))));
        }

        ShareCommand.Write restore() {
            List<StoredRun> runs =
                    Run.restore(changes, extension.map(WriteExtension::dueMs).orElse(List.of()));
            return new ShareCommand.Write(
                    key,
                    stateEpoch,
                    leaderEpoch,
                    startOffset,
                    completedCount,
                    runs,
                    extension.flatMap(WriteExtension::totals));
        }
    }

    private record State(
            int stateEpoch,
            int leaderEpoch,
            long startOffset,
            long settledCount,
            List<Run> runs,
            Optional<StateExtension> extension) {
        record StateExtension(ShareTotals totals, List<Long> dueMs, long unlistedOffset, long delayedCount) {}

        static State of(ShareState state) {
            StateExtension extension = new StateExtension(
                    state.totals(), dueTimes(state.runs()), state.unlistedOffset(), state.delayedCount());
            return new State(
                    state.stateEpoch(),
                    state.leaderEpoch(),
                    state.startOffset(),
                    state.settledCount(),
                    Run.of(state.runs()),
                    Optional.of(extension));
        }

        ShareState restore() {
            StateExtension more =
                    extension.orElse(new StateExtension(ShareTotals.ZERO, List.of(), ShareState.ALL_LISTED, 0));
            return new ShareState(
                    stateEpoch,
                    leaderEpoch,
                    startOffset,
                    settledCount,
                    Run.restore(runs, more.dueMs()),
                    more.totals(),
                    more.unlistedOffset(),
                    more.delayedCount());
        }
    }
}
