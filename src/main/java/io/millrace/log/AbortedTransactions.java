package io.millrace.log;

import io.millrace.common.AbortedTransaction;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.FileSlice;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.TransactionIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the aborted transactions in an offset range, which read_committed consumers skip. Thread-safe because it is
 * read-only.
 */
final class AbortedTransactions {
    private final LogState state;

    AbortedTransactions(LogState state) {
        this.state = state;
    }

    /** As {@link PartitionLog#abortedTransactions(long, RecordSlice, long)}. */
    List<AbortedTransaction> within(long fromOffset, RecordSlice records, long boundOffset) throws IOException {
        return within(fromOffset, Math.min(boundOffset, endOffset(fromOffset, records)));
    }

    /** Returns an exclusive upper bound on the offsets in a slice that starts at {@code fromOffset}. */
    private long endOffset(long fromOffset, RecordSlice records) throws IOException {
        LogSegment segment = state.segments().floor(fromOffset);
        while (segment != null && records instanceof FileSlice slice) {
            LogSegment next = state.segments().higher(segment.baseOffset());
            if (segment.records() == slice.file()) {
                OptionalLong indexed = segment.indexes().offsetAtOrAfter(slice.endPosition(), segment.records());
                return indexed.orElse(next == null ? Long.MAX_VALUE : next.baseOffset());
            }
            segment = next;
        }
        return Long.MAX_VALUE; // The slice's segment has since been replaced or deleted.
    }

    /** As {@link PartitionLog#abortedTransactions(long, long)}. */
    List<AbortedTransaction> within(long fromOffset, long toOffset) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        LogSegment segment = state.segments().floor(fromOffset);
        while (segment != null) {
            TransactionIndex.SearchResult search =
                    segment.indexes().transactions().search(fromOffset, toOffset);
            found.addAll(search.transactions());
            segment = search.complete() ? null : state.segments().higher(segment.baseOffset());
        }
        return found;
    }
}
