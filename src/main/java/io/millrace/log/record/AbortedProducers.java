package io.millrace.log.record;

import io.millrace.common.AbortedTransaction;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Identifies the batches of aborted transactions for a read_committed reader. Batches must be passed in offset order.
 * Not thread-safe.
 */
public final class AbortedProducers {
    private final PriorityQueue<AbortedTransaction> aborted =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> producers = new HashSet<>();

    public AbortedProducers(List<AbortedTransaction> transactions) {
        aborted.addAll(transactions);
    }

    /** Returns whether the batch must be hidden from the reader because it is a marker or was aborted. */
    public boolean shouldSkip(RecordBatch batch) {
        begin(batch); // Also for a marker, which may end a transaction that started before the read.
        if (batch.isControl()) {
            producers.remove(batch.producerId());
            return true;
        }
        return batch.isTransactional() && producers.contains(batch.producerId());
    }

    /** Activates the aborted transactions that start at or before the end of this batch. */
    private void begin(RecordBatch batch) {
        AbortedTransaction next = aborted.peek();
        while (next != null && next.firstOffset() <= batch.lastOffset()) {
            producers.add(next.producerId());
            aborted.remove();
            next = aborted.peek();
        }
    }
}
