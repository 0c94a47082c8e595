package io.millrace.feature.queues.state;

import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.coordinator.ShareEventCodec;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.StoredRun;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The state of a share partition's records from an offset up to the state's unlisted offset, at one moment. Between clusters, it has the
 * format of a snapshot's value. Immutable.
 */
record SharePage(long fromOffset, ShareState state) {
    private static final ShareEventCodec CODEC = new ShareEventCodec();

    static Future<Outcome<SharePage>> read(ShareStateStore states, ShareKey key, long fromOffset) {
        return states.send(new ShareCommand.ReadPage(key, fromOffset))
                .map(outcome -> outcome.map(state -> new SharePage(fromOffset, state)));
    }

    ByteBuffer encode(ShareKey key) {
        return Objects.requireNonNull(
                CODEC.encode(new ShareEvent.Snapshot(key, 0, state, 0, 0)).value());
    }

    static SharePage decode(ShareKey key, long fromOffset, ByteBuffer value) {
        ByteBuffer snapshotKey = CODEC.encode(new ShareEvent.Forgotten(key)).key();
        ShareEvent event = CODEC.decode(snapshotKey, value.duplicate()).orElseThrow();
        return new SharePage(fromOffset, ((ShareEvent.Snapshot) event).state());
    }

    /**
     * Returns the page for a mirror whose log ends at an offset. A record that waits for its DLQ write becomes available again, because
     * a mirror must not write to the DLQ.
     */
    SharePage forMirror(long endOffset) {
        List<StoredRun> runs = new ArrayList<>();
        long settled = state.settledCount();
        for (StoredRun run : state.runs()) {
            if (run.first() < endOffset) {
                RecordState kept = run.state() == RecordState.ARCHIVING ? RecordState.AVAILABLE : run.state();
                runs.add(new StoredRun(
                        run.first(), Math.min(run.last(), endOffset - 1), kept, run.deliveries(), run.dueMs()));
            }
            if (run.last() >= endOffset && run.state().isTerminal() && settled > 0) {
                settled = Math.max(0, settled - (run.last() + 1 - Math.max(run.first(), endOffset)));
            }
        }
        return new SharePage(
                fromOffset,
                new ShareState(
                        state.stateEpoch(),
                        state.leaderEpoch(),
                        Math.min(state.startOffset(), endOffset),
                        settled,
                        runs,
                        state.totals(),
                        state.unlistedOffset(),
                        0));
    }

    /** Returns the first offset that one of two pages does not describe, or {@link ShareState#ALL_LISTED}. */
    long commonEnd(SharePage other) {
        return Math.min(state.unlistedOffset(), other.state.unlistedOffset());
    }

    /** Returns the runs that give another page the states of this one, in the range that both describe. */
    List<StoredRun> changesFrom(SharePage other) {
        long first = Math.max(fromOffset, state.startOffset());
        long last = Math.min(commonEnd(other) - 1, Math.max(lastOffset(), other.lastOffset()));
        Set<StoredRun> present = Set.copyOf(other.cover(first, last));
        return cover(first, last).stream().filter(run -> !present.contains(run)).toList();
    }

    private long lastOffset() {
        return state.runs().isEmpty()
                ? -1
                : state.runs().get(state.runs().size() - 1).last();
    }

    /** Returns the fewest runs that cover a range. A record without a stored state is available. */
    private List<StoredRun> cover(long first, long last) {
        List<StoredRun> runs = new ArrayList<>();
        long next = first;
        for (StoredRun run : state.runs()) {
            long from = Math.max(next, run.first());
            long to = Math.min(last, run.last());
            if (from <= to) {
                append(runs, new StoredRun(next, from - 1, RecordState.AVAILABLE, 0));
                append(runs, withRange(run, from, to));
                next = to + 1;
            }
        }
        append(runs, new StoredRun(next, last, RecordState.AVAILABLE, 0));
        return runs;
    }

    private static void append(List<StoredRun> runs, StoredRun run) {
        if (run.first() > run.last()) {
            return;
        }
        int end = runs.size() - 1;
        if (end >= 0 && withRange(runs.get(end), run.first(), run.last()).equals(run)) {
            runs.set(end, withRange(run, runs.get(end).first(), run.last()));
        } else {
            runs.add(run);
        }
    }

    private static StoredRun withRange(StoredRun run, long first, long last) {
        return new StoredRun(first, last, run.state(), run.deliveries(), run.dueMs());
    }
}
