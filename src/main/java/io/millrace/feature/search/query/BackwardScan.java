package io.millrace.feature.search.query;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.ArrayDeque;
import java.util.function.LongPredicate;

/**
 * Scans a partition backward from its end to an offset, one window at a time. A log can only be read forward, so each
 * window is read completely and its matches are then emitted in reverse. Windows start on batch boundaries if their matches fit, so that no
 * batch is decompressed twice, and their size adapts to a target number of bytes.
 *
 * <p>Owned by the search's event loop. Memory is bounded: a window whose matches are too large is discarded and halved.
 */
final class BackwardScan extends PartitionScan {
    static final long FIRST_WINDOW_OFFSETS = 64;
    static final int MAX_WINDOW_BYTES = 1 << 20;

    private static final long TARGET_BYTES = 256 << 10;
    private static final long MAX_WINDOW_OFFSETS = 1 << 20;
    private static final int MAX_GROWTH = 8;

    private final ArrayDeque<Match> windowMatches = new ArrayDeque<>();
    private final long wantedMatches;
    private long lowest;
    private long upper;
    private long windowFrom;
    /** The offset after the last match of the window that was dropped for the limit. A resumed search must find it again. */
    private long droppedEnd;

    private long windowOffsets = FIRST_WINDOW_OFFSETS;
    /** The bytes of matches per offset in the last window. */
    private double matchDensity;

    /** Includes the start of discarded windows. */
    private final RangeSet<Long> examined = TreeRangeSet.create();

    private boolean halved;
    private long windowMatchBytes;
    private long scannedBytes;
    private long oldestMs = Long.MAX_VALUE;

    /**
     * Creates a scan positioned at the end.
     *
     * @param wantedMatches the match limit; only this many of a window's last matches are kept
     */
    BackwardScan(int partition, long lowestInclusive, long endExclusive, long wantedMatches) {
        super(partition, SearchOrder.NEWEST, lowestInclusive);
        this.lowest = lowestInclusive;
        this.upper = Math.max(endExclusive, lowestInclusive);
        this.wantedMatches = wantedMatches;
        openWindow();
    }

    private void openWindow() {
        windowFrom = Math.max(lowest, upper - Math.min(windowOffsets, offsetsWithinQuota()));
        restartWindow();
    }

    private long offsetsWithinQuota() {
        return matchDensity == 0 ? Long.MAX_VALUE : Math.max(1, (long) (quotaBytes() / matchDensity));
    }

    private void restartWindow() {
        next = windowFrom;
        windowMatches.clear();
        droppedEnd = 0;
        windowMatchBytes = 0;
        scannedBytes = 0;
        oldestMs = Long.MAX_VALUE;
    }

    @Override
    boolean done() {
        return upper <= lowest;
    }

    @Override
    void rewindTo(long offset) {
        upper = offset + 1;
        openWindow();
    }

    @Override
    LongPredicate newOffsets() {
        RangeSet<Long> known = ImmutableRangeSet.copyOf(examined);
        long firstKnown = known.isEmpty() ? Long.MAX_VALUE : known.span().lowerEndpoint();
        return offset -> offset < firstKnown || !known.contains(offset);
    }

    @Override
    long readEndOffset() {
        return upper;
    }

    @Override
    void onFirstBatch(long baseOffset) {
        if (next == windowFrom && !halved && baseOffset < windowFrom) {
            windowFrom = Math.min(windowFrom, Math.max(Math.max(lowest, baseOffset), upper - offsetsWithinQuota()));
            next = windowFrom;
        }
    }

    @Override
    void accept(ScanStep step) {
        for (Match match : step.matches()) {
            windowMatches.add(match);
            windowMatchBytes += match.heldBytes();
            if (windowMatches.size() > wantedMatches) {
                Match dropped = windowMatches.remove();
                windowMatchBytes -= dropped.heldBytes();
                droppedEnd = dropped.offset() + 1;
            }
        }
        scannedBytes += step.bytes();
        oldestMs = Math.min(oldestMs, step.oldestMs());
        examined.add(Range.closedOpen(next, Math.max(next, step.nextOffset())));
        next = Math.max(next, step.nextOffset());
        if (windowMatchBytes > MAX_WINDOW_BYTES && upper - windowFrom > 1) {
            halve();
        } else if (next >= upper) {
            closeWindow();
        }
    }

    private void halve() {
        halved = true;
        windowOffsets = Math.max(1, (upper - windowFrom) / 2);
        openWindow();
    }

    private void closeWindow() {
        long offsets = upper - windowFrom;
        examined.add(Range.closedOpen(Math.min(windowFrom, upper), upper));
        while (!windowMatches.isEmpty()) {
            matches.add(windowMatches.removeLast());
        }
        if (oldestMs != Long.MAX_VALUE) {
            advanceFrontier(oldestMs);
        }
        upper = Math.max(windowFrom, droppedEnd);
        matchDensity = (double) windowMatchBytes / Math.max(1, offsets);
        long fitting = scannedBytes == 0 ? MAX_WINDOW_OFFSETS : Math.max(1, offsets * TARGET_BYTES / scannedBytes);
        long most = halved ? windowOffsets : windowOffsets * MAX_GROWTH;
        windowOffsets = Math.min(Math.min(fitting, most), MAX_WINDOW_OFFSETS);
        halved = false;
        openWindow();
    }

    @Override
    void onLogStartOffset(long logStartOffset) {
        lowest = logStartOffset > next ? Math.min(logStartOffset, upper) : upper;
        windowFrom = Math.max(windowFrom, lowest);
        restartWindow();
    }

    @Override
    void skipTo(long nextReadable) {
        next = Math.max(next, nextReadable);
        if (next >= upper) {
            closeWindow();
        }
    }

    @Override
    long resumeOffset() {
        return matches.isEmpty() ? upper : matches.peek().offset() + 1;
    }

    @Override
    long position() {
        return upper;
    }
}
