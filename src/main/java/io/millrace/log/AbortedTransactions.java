package io.millrace.log;

import io.millrace.common.AbortedTransaction;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.FileSlice;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.LogSegments;
import io.millrace.log.segment.TransactionIndex;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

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
        if (!(records instanceof FileSlice slice)) {
            return List.of(); // The read found no records.
        }
        LogSegment segment = segmentOf(slice, fromOffset);
        LogSegment next = state.segments().higher(segment.baseOffset());
        long endOffset = segment.indexes()
                .offsetAtOrAfter(slice.endPosition(), segment.records())
                .orElse(next == null ? Long.MAX_VALUE : next.baseOffset());
        List<AbortedTransaction> found = within(fromOffset, Math.min(boundOffset, endOffset));
        // Retention and compaction work oldest first, so an index entry outlives the segments with its records.
        failIfDeleted(segment);
        return found;
    }

    private LogSegment segmentOf(FileSlice slice, long fromOffset) throws SegmentDeletedException {
        LogSegments segments = state.segments();
        for (LogSegment each = segments.floor(fromOffset); each != null; each = segments.next(each)) {
            if (each.records() == slice.file()) {
                return each;
            }
        }
        throw new SegmentDeletedException(slice.file().path());
    }

    /** As {@link PartitionLog#abortedTransactions(long, long)}. */
    List<AbortedTransaction> within(long fromOffset, long toOffset) throws IOException {
        LogSegments segments = state.segments();
        Set<AbortedTransaction> found = new LinkedHashSet<>(); // A replacement repeats the entries of its sources.
        for (LogSegment each = segments.floorOrFirst(fromOffset); each != null; each = segments.next(each)) {
            try {
                TransactionIndex.SearchResult search =
                        each.indexes().transactions().search(fromOffset, toOffset);
                failIfDeleted(each);
                failIfIncomplete(each);
                found.addAll(search.transactions());
                if (search.complete()) {
                    break;
                }
            } catch (NoSuchFileException | SegmentDeletedException deleted) {
                if (segments.contains(each)) {
                    throw deleted; // No other segment has taken its place.
                }
            }
        }
        return List.copyOf(found);
    }

    private void failIfIncomplete(LogSegment segment) throws IOException {
        if (state.manifest().lacksAborts(segment)) {
            state.corruption().requestFileCheck();
            throw new IOException(segment.indexes().transactions().file()
                    + " was removed or truncated outside of the broker. Restart the broker to rebuild it");
        }
    }

    /** A deleted transaction index reads as an empty one, so a result is valid only if its segment still exists. */
    private void failIfDeleted(LogSegment segment) throws SegmentDeletedException {
        if (segment.isClosed() || !state.segments().contains(segment)) {
            throw new SegmentDeletedException(segment.records().path());
        }
    }
}
