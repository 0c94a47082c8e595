package io.millrace.log.compaction;

import io.millrace.common.AbortedTransaction;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Identifies aborted batches, and markers whose transactions have no records left, during one pass over a log in offset
 * order. Confined to the cleaner thread.
 */
final class TransactionTracker {
    /** Aborted transactions that have not been reached yet, ordered by first offset. */
    private final Deque<AbortedTransaction> pendingAborts = new ArrayDeque<>();

    private final Map<Long, OpenAbort> openAborts = new HashMap<>();
    /** Producers for which records of a committed transaction have been seen. */
    private final Set<Long> openCommits = new HashSet<>();

    private @Nullable AbortedTransaction endedAbort;

    private static final class OpenAbort {
        private final AbortedTransaction transaction;
        private boolean hasRecords;

        OpenAbort(AbortedTransaction transaction) {
            this.transaction = transaction;
        }
    }

    TransactionTracker(Collection<AbortedTransaction> aborted) {
        aborted.stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .forEach(pendingAborts::add);
    }

    private void advanceTo(long offset) {
        endedAbort = null;
        while (!pendingAborts.isEmpty() && pendingAborts.peekFirst().firstOffset() <= offset) {
            AbortedTransaction begun = pendingAborts.removeFirst();
            openAborts.putIfAbsent(begun.producerId(), new OpenAbort(begun));
        }
    }

    /** Tracks a data batch and returns whether it belongs to an aborted transaction. */
    boolean isAborted(RecordBatch batch) {
        advanceTo(batch.lastOffset());
        if (!batch.isTransactional()) {
            return false;
        }
        OpenAbort open = openAborts.get(batch.producerId());
        if (open == null) {
            openCommits.add(batch.producerId());
            return false;
        }
        open.hasRecords = true;
        return true;
    }

    /** Tracks a control batch and returns whether it is obsolete because its transaction has no records left. */
    boolean isObsoleteMarker(RecordBatch batch) throws CorruptRecordException {
        advanceTo(batch.lastOffset());
        if (batch.recordCount() == 0) {
            return true; // Emptied by an earlier compaction.
        }
        Optional<ControlRecord> marker = ControlRecord.in(batch);
        if (marker.isEmpty()) {
            return false; // Not a transaction marker, so it is retained.
        }
        if (marker.get().type() == ControlRecord.Type.COMMIT) {
            return !openCommits.remove(batch.producerId());
        }
        OpenAbort open = openAborts.remove(batch.producerId());
        if (open == null || !open.hasRecords) {
            return true;
        }
        endedAbort = open.transaction;
        return false;
    }

    /** Returns the aborted transaction that the last batch ended, if it still had records; otherwise null. */
    @Nullable
    AbortedTransaction endedAbort() {
        return endedAbort;
    }
}
