package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.util.Map;
import java.util.TreeMap;

/** A snapshot of which DLQ records of one partition have been redriven or discarded. Immutable once built. */
final class ResolvedDeadLetters {
    private final long startOffset;
    private final long resolvedCount;
    private final TreeMap<Long, StoredRun> runs = new TreeMap<>();

    ResolvedDeadLetters(ShareState state) {
        this.startOffset = Math.max(0, state.startOffset());
        this.resolvedCount = Math.max(0, state.settledCount());
        state.runs().forEach(run -> runs.put(run.first(), run));
    }

    /** Returns the offset of the first unresolved record. */
    long startOffset() {
        return startOffset;
    }

    /**
     * Returns a record's state: open, redriven or discarded. Records before the start offset are resolved, but how is
     * not known.
     */
    String stateOf(long offset) {
        if (offset < startOffset) {
            return "settled";
        }
        Map.Entry<Long, StoredRun> run = runs.floorEntry(offset);
        if (run == null || run.getValue().last() < offset) {
            return "open";
        }
        RecordState state = run.getValue().state();
        return state == RecordState.ACKNOWLEDGED ? "redriven" : state.isTerminal() ? "discarded" : "open";
    }

    boolean isOpen(long offset) {
        return stateOf(offset).equals("open");
    }

    /** Returns the number of unresolved offsets in the range, including those without a DLQ record. */
    long openCount(DeadLetterReader.Span span) {
        long from = Math.max(startOffset, span.first());
        return Math.max(0, span.end() - from - (from == startOffset ? resolvedCount : 0));
    }
}
