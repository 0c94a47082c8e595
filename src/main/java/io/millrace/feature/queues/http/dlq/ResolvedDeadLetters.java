package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.coordinator.OffsetRuns;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Which DLQ records of one partition have been redriven or discarded. Only the ledger changes one, and only a copy of its own. */
final class ResolvedDeadLetters {
    private final OffsetRuns<Mark> marks = new OffsetRuns<>();
    private final OffsetRuns<Mark> changes = new OffsetRuns<>();
    private long startOffset;

    /** What has happened to a record. It is stored as a state and a delivery count. */
    enum Mark {
        /** A redrive in place has started, and may have failed. The record is unresolved. */
        STARTED(RecordState.AVAILABLE, 1),
        /** It was redriven in place. The start offset stays before it until it is released. */
        PENDING(RecordState.ACKNOWLEDGED, 2),
        /** It was redriven, and is no longer needed. */
        RELEASED(RecordState.ACKNOWLEDGED, 0),
        DISCARDED(RecordState.ARCHIVED, 0),
        /** A copy was redriven, and its queue may still count the job as failed. The start offset stays before it. */
        COPIED_UNCONFIRMED(RecordState.ACKNOWLEDGED, 3),
        /** It was discarded, and its queue may still count the job as failed. The start offset stays before it. */
        DISCARDED_UNCONFIRMED(RecordState.ARCHIVED, 3);

        static final Set<Mark> UNCONFIRMED = Set.of(COPIED_UNCONFIRMED, DISCARDED_UNCONFIRMED);

        private final RecordState state;
        private final int deliveries;

        Mark(RecordState state, int deliveries) {
            this.state = state;
            this.deliveries = deliveries;
        }

        /** Returns the mark that a resolved record has in the end. */
        Mark last() {
            return state == RecordState.ARCHIVED ? DISCARDED : RELEASED;
        }

        private static Optional<Mark> of(StoredRun run) {
            return switch (run.state()) {
                case ACKNOWLEDGED -> Optional.of(acknowledged(run.deliveries()));
                case ARCHIVED ->
                    Optional.of(
                            run.deliveries() == DISCARDED_UNCONFIRMED.deliveries ? DISCARDED_UNCONFIRMED : DISCARDED);
                default -> run.deliveries() > 0 ? Optional.of(STARTED) : Optional.empty();
            };
        }

        private static Mark acknowledged(int deliveries) {
            if (deliveries == COPIED_UNCONFIRMED.deliveries) {
                return COPIED_UNCONFIRMED;
            }
            return deliveries == PENDING.deliveries ? PENDING : RELEASED;
        }
    }

    ResolvedDeadLetters(ShareState state) {
        this.startOffset = Math.max(0, state.startOffset());
        state.runs().forEach(run -> Mark.of(run).ifPresent(mark -> marks.put(run.first(), run.last(), mark)));
    }

    /** Returns the offset of the first record that is unresolved, pending or unconfirmed. */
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
        return switch (marks.at(offset).map(Run::value).orElse(Mark.STARTED)) {
            case STARTED -> "open";
            case PENDING, RELEASED, COPIED_UNCONFIRMED -> "redriven";
            case DISCARDED, DISCARDED_UNCONFIRMED -> "discarded";
        };
    }

    boolean isOpen(long offset) {
        return stateOf(offset).equals("open");
    }

    /** Returns the number of unresolved offsets in the range, including those without a DLQ record. */
    long openCount(DeadLetterReader.Span span) {
        long from = Math.max(startOffset, span.first());
        return Math.max(0, span.end() - from - resolvedCount(from, span.end() - 1));
    }

    /** Returns the number of resolved records in an inclusive range from the start offset on. */
    long resolvedCount(long first, long last) {
        return marks.within(first, last).stream()
                .filter(run -> run.value().state.isTerminal())
                .mapToLong(Run::count)
                .sum();
    }

    /** Returns the first offset from an offset on that has one of these marks, or {@link Long#MAX_VALUE}. */
    long next(long offset, Set<Mark> wanted) {
        for (Run<Mark> run : marks.from(offset)) {
            if (wanted.contains(run.value())) {
                return Math.max(offset, run.first());
            }
        }
        return Long.MAX_VALUE;
    }

    /** Marks unresolved records, or gives resolved ones their last mark. */
    void mark(List<Long> offsets, Mark mark) {
        OffsetRuns<Mark> wanted = OffsetRuns.of(offsets, mark);
        wanted.removeBelow(startOffset);
        for (Run<Mark> range : wanted.all()) {
            for (Run<Mark> known : marks.within(range.first(), range.last())) {
                if (known.value() != Mark.STARTED
                        && (mark == known.value() || mark != known.value().last())) {
                    wanted.remove(known.first(), known.last());
                }
            }
        }
        for (Run<Mark> range : wanted.all()) {
            marks.put(range.first(), range.last(), mark);
            changes.put(range.first(), range.last(), mark);
        }
    }

    /** Moves the start offset to the log start offset, and past the records that are no longer needed. */
    void advance(long logStart) {
        startOffset = Math.max(startOffset, logStart);
        for (Run<Mark> run : marks.from(startOffset)) {
            if (run.first() > startOffset || run.value() != run.value().last()) {
                break;
            }
            startOffset = run.last() + 1;
        }
        marks.removeBelow(startOffset);
    }

    int runCount() {
        return marks.size();
    }

    /** Returns the marks from the start offset on that differ from the stored ones. */
    List<StoredRun> changes() {
        return changes.within(startOffset, Long.MAX_VALUE).stream()
                .map(run -> new StoredRun(run.first(), run.last(), run.value().state, run.value().deliveries))
                .toList();
    }
}
