package io.millrace.feature.mirror.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The offset ranges of one partition that are fetched in parallel, each with its own request, and delivered in order.
 * The number of offsets in a response is not known in advance, so each range starts at the estimated end of the
 * previous one. Overlaps are delivered once, and gaps are requested as soon as they are detected. Confined to the
 * stream's thread.
 *
 * <p>Invariant: all ranges belong to one source leader epoch, within which the records below the high watermark do not
 * change.
 */
final class ParallelFetchRanges {
    /** Ranges overlap by the remaining fraction, because a gap costs an extra request. */
    private static final double CERTAIN = 0.97;

    private static final int MIN_BYTES = 64 << 10;
    /** Smaller responses reflect the batch size more than the record size. */
    private static final int MIN_SAMPLE_BYTES = 1 << 20;

    /** Sorted by start offset. */
    private final List<Range> ranges = new ArrayList<>();

    private double offsetsPerByte;

    /** A requested offset range. Confined to the same thread as its owner. */
    static final class Range {
        private final int maxBytes;
        private long from;
        /** The end offset, which is an estimate until the response arrives. */
        private long end;

        private @Nullable WholeBatches found;

        private Range(long from, long end, int maxBytes) {
            this.from = from;
            this.end = end;
            this.maxBytes = maxBytes;
        }

        long from() {
            return from;
        }

        int maxBytes() {
            return maxBytes;
        }
    }

    boolean has(Range piece) {
        return ranges.contains(piece);
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    void clear() {
        ranges.clear();
    }

    /** Returns the bytes buffered until earlier ranges arrive. */
    int bufferedBytes() {
        return ranges.stream()
                .mapToInt(
                        piece -> piece.found == null ? 0 : piece.found.records().remaining())
                .sum();
    }

    /** Updates the estimate with the number of offsets that a fetch of {@code maxBytes} returned. */
    void updateEstimate(long offsets, int maxBytes) {
        offsetsPerByte = (double) offsets / maxBytes;
    }

    /** Returns the estimated number of offsets that fit in a response. */
    long offsetsIn(int maxBytes) {
        return (long) (offsetsPerByte * maxBytes);
    }

    /**
     * Adds the first range that has not been requested yet.
     *
     * @param next the first offset that has not been delivered
     * @param sourceEnd the source's end offset
     */
    Optional<Range> add(long next, long sourceEnd, int maxBytes) {
        long reached = next;
        int index = 0;
        for (; index < ranges.size() && ranges.get(index).from <= reached; index++) {
            reached = Math.max(reached, ranges.get(index).end);
        }
        if (reached >= sourceEnd || offsetsPerByte == 0) {
            return Optional.empty();
        }
        long end = reached + Math.max(1, (long) (offsetsIn(maxBytes) * CERTAIN));
        int bytes = maxBytes;
        if (index < ranges.size() && ranges.get(index).from < end) { // A gap.
            end = ranges.get(index).from;
            bytes = (int) Math.min(maxBytes, MIN_BYTES + (end - reached) / offsetsPerByte);
        }
        Range piece = new Range(reached, end, bytes);
        ranges.add(index, piece);
        return Optional.of(piece);
    }

    /** Stores the batches fetched for a pending range. Returns false if there are none. */
    boolean complete(Range piece, WholeBatches batches) {
        if (!batches.records().hasRemaining()) {
            return false;
        }
        if (batches.records().remaining() > MIN_SAMPLE_BYTES) {
            updateEstimate(batches.nextOffset() - piece.from, piece.maxBytes);
        }
        piece.found = batches;
        piece.from = Math.min(piece.from, batches.firstOffset()); // The range started in the middle of a batch.
        piece.end = batches.nextOffset();
        return true;
    }

    /** Removes and returns the next records, if they have arrived. */
    Optional<WholeBatches> take(long next) {
        while (!ranges.isEmpty()) {
            Range first = ranges.get(0);
            WholeBatches found = first.found;
            if (found == null || first.from > next) {
                return Optional.empty();
            }
            ranges.remove(0);
            WholeBatches rest = found.from(next);
            if (rest.records().hasRemaining()) {
                return Optional.of(rest);
            }
        }
        return Optional.empty();
    }
}
