package io.millrace.partition;

import io.millrace.log.AppendOutcome;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Appends with acks=all that are in the log and waiting for the high watermark, like Kafka's produce purgatory.
 *
 * <p>Owned by the partition's context. Bounded by the requests in flight. Ordered by required offset: appends arrive in
 * log order, and a duplicate, which may require a lower offset, waits for the entries before it. Invariant: an entry is
 * completed exactly once, by the high watermark, its deadline or the partition closing, whichever comes first.
 */
final class PendingAppends {
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(1); // Most replicas never have an entry.

    /** Receives completed slots. */
    interface Completer {
        void complete(AppendBatch batch, int slot, AppendOutcome outcome);
    }

    private record Entry(AppendBatch batch, int slot, long requiredOffset, boolean retriable, AppendOutcome outcome) {}

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /**
     * Parks an append until the high watermark reaches {@code requiredOffset}.
     *
     * @param repeatable whether the sender can retry without creating duplicates
     * @param outcome the result to return at that point
     */
    void park(AppendBatch batch, int slot, long requiredOffset, boolean repeatable, AppendOutcome outcome) {
        entries.addLast(new Entry(batch, slot, requiredOffset, repeatable, outcome));
    }

    /** Completes all appends that {@code highWatermark} has reached, mapping their results with {@code answer}. */
    void onHighWatermark(long highWatermark, UnaryOperator<AppendOutcome> answer, Completer settler) {
        Entry first = entries.peekFirst();
        while (first != null && first.requiredOffset() <= highWatermark) {
            entries.removeFirst();
            settler.complete(first.batch(), first.slot(), answer.apply(first.outcome()));
            first = entries.peekFirst();
        }
    }

    /**
     * Completes all expired appends, mapping their results with {@code late}.
     *
     * @return the earliest remaining deadline
     */
    OptionalLong expire(long nowNanos, UnaryOperator<AppendOutcome> late, Completer settler) {
        OptionalLong earliest = OptionalLong.empty();
        Iterator<Entry> iterator = entries.iterator();
        while (iterator.hasNext()) {
            Entry entry = iterator.next();
            long deadlineNanos = entry.batch().deadlineNanos();
            if (deadlineNanos - nowNanos <= 0) {
                iterator.remove();
                settler.complete(entry.batch(), entry.slot(), late.apply(entry.outcome()));
            } else if (earliest.isEmpty() || deadlineNanos - earliest.getAsLong() < 0) {
                earliest = OptionalLong.of(deadlineNanos);
            }
        }
        return earliest;
    }

    /** Completes the appends that are safe to retry with {@code answer}. */
    void failRetriable(AppendOutcome answer, Completer settler) {
        failIf(Entry::retriable, answer, settler);
    }

    /** Completes the appends that are no longer in the log with {@code answer}. */
    void failAbove(long logEnd, AppendOutcome answer, Completer settler) {
        failIf(entry -> entry.requiredOffset() > logEnd, answer, settler);
    }

    private void failIf(Predicate<Entry> condition, AppendOutcome answer, Completer settler) {
        entries.removeIf(entry -> {
            boolean fails = condition.test(entry);
            if (fails) {
                settler.complete(entry.batch(), entry.slot(), answer);
            }
            return fails;
        });
    }

    /** Completes all appends with {@code answer}, because the high watermark will not reach them soon. */
    void failAll(AppendOutcome answer, Completer settler) {
        for (Entry entry = entries.pollFirst(); entry != null; entry = entries.pollFirst()) {
            settler.complete(entry.batch(), entry.slot(), answer);
        }
    }
}
