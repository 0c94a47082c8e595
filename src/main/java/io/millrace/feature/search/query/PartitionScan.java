package io.millrace.feature.search.query;

import java.util.ArrayDeque;

/** A search's scan of one partition, with its buffered matches in search order. Owned by the search's event loop. */
abstract class PartitionScan {
    private final int partition;
    private final SearchOrder order;
    final ArrayDeque<Match> matches = new ArrayDeque<>();
    long next;
    private long frontier = Long.MIN_VALUE;

    PartitionScan(int partition, SearchOrder order, long next) {
        this.partition = partition;
        this.order = order;
        this.next = next;
    }

    final int partition() {
        return partition;
    }

    final SearchOrder order() {
        return order;
    }

    /** Returns the rank that this scan has reached. Later matches are not expected to rank before it. */
    final long frontier() {
        return frontier;
    }

    final void advanceFrontier(long timestampMs) {
        frontier = Math.max(frontier, order.rank(timestampMs));
    }

    /** Keeps the first matches that fit, and at least one. The scan finds the others again. Returns whether it dropped any. */
    final boolean shrinkTo(long maxBytes) {
        long bytes = matches.stream().mapToLong(Match::heldBytes).sum();
        boolean dropped = false;
        while (bytes > maxBytes && matches.size() > 1) {
            Match last = matches.removeLast();
            bytes -= last.heldBytes();
            rewindTo(last.offset());
            frontier = Math.min(frontier, order.rank(last.timestampMs()));
            dropped = true;
        }
        return dropped;
    }

    /** Continues the scan at an offset that it has examined. */
    abstract void rewindTo(long offset);

    /** Returns whether all records that existed when the search started have been examined. */
    abstract boolean done();

    /** Returns the offset of the next read, which is also the first offset to examine. */
    final long next() {
        return next;
    }

    /** Returns the end of the offset range to examine in the next read. */
    abstract long readEndOffset();

    /** Called with the base offset of a read's first batch, which may precede the requested offset. */
    abstract void onFirstBatch(long baseOffset);

    /** Accepts the result of one time slice. */
    abstract void accept(ScanStep step);

    /** Called when the records before an offset have been deleted. */
    abstract void onLogStartOffset(long logStartOffset);

    /** Skips the unreadable records from {@link #next} up to the given offset. */
    abstract void skipTo(long nextReadable);

    /** Returns the offset at which to resume this search after the last emitted match. */
    abstract long resumeOffset();

    /** Returns the scan's progress for display, as an offset between its start and end. */
    abstract long position();
}
