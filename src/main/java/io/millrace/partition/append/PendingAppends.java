package io.millrace.partition.append;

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
public final class PendingAppends {
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(1); // Most replicas never have an entry.

    /** Receives completed slots. */
    public interface Completer {
        void complete(AppendBatch batch, int slot, AppendOutcome outcome);
    }

    private record Entry(AppendBatch batch, int slot, long requiredOffset, boolean retriable, AppendOutcome outcome) {}

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /**
     * Parks an append until the high watermark reaches {@code requiredOffset}.
     *
     * @param repeatable whether the sender can retry without creating duplicates
     * @param outcome the result to return at that point
     */
    public void park(AppendBatch batch, int slot, long requiredOffset, boolean repeatable, AppendOutcome outcome) {
        entries.addLast(new Entry(batch, slot, requiredOffset, repeatable, outcome));
    }

    /** Completes all appends that {@code highWatermark} has reached. */
    public void onHighWatermark(long highWatermark, Completer completer) {
        Entry first = entries.peekFirst();
        while (first != null && first.requiredOffset() <= highWatermark) {
            entries.removeFirst();
            completer.complete(first.batch(), first.slot(), first.outcome());
            first = entries.peekFirst();
        }
    }

    /**
     * Completes all expired appends, mapping their results with {@code late}.
     *
     * @return the earliest remaining deadline
     */
    public OptionalLong expire(long nowNanos, UnaryOperator<AppendOutcome> late, Completer completer) {
        OptionalLong earliest = OptionalLong.empty();
        Iterator<Entry> iterator = entries.iterator();
        while (iterator.hasNext()) {
            Entry entry = iterator.next();
            long deadlineNanos = entry.batch().deadlineNanos();
            if (deadlineNanos - nowNanos <= 0) {
                iterator.remove();
                completer.complete(entry.batch(), entry.slot(), late.apply(entry.outcome()));
            } else if (earliest.isEmpty() || deadlineNanos - earliest.getAsLong() < 0) {
                earliest = OptionalLong.of(deadlineNanos);
            }
        }
        return earliest;
    }

    /** Completes the appends that are safe to retry with {@code result}. */
    public void failRetriable(AppendOutcome result, Completer completer) {
        failIf(Entry::retriable, result, completer);
    }

    /** Completes the appends that are no longer in the log with {@code result}. */
    public void failAbove(long logEnd, AppendOutcome result, Completer completer) {
        failIf(entry -> entry.requiredOffset() > logEnd, result, completer);
    }

    private void failIf(Predicate<Entry> condition, AppendOutcome result, Completer completer) {
        entries.removeIf(entry -> {
            boolean fails = condition.test(entry);
            if (fails) {
                completer.complete(entry.batch(), entry.slot(), result);
            }
            return fails;
        });
    }

    /** Completes all appends with {@code result}, because the high watermark will not reach them soon. */
    public void failAll(AppendOutcome result, Completer completer) {
        for (Entry entry = entries.pollFirst(); entry != null; entry = entries.pollFirst()) {
            completer.complete(entry.batch(), entry.slot(), result);
        }
    }
}
