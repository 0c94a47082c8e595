package io.millrace.feature.mirror.compare;

/** A range of offsets in a partition. Immutable. */
public record OffsetRange(long start, long endExclusive) {
    /** The last offsets of a log that are compared. */
    public static OffsetRange tail(long logStart, long logEnd) {
        return new OffsetRange(Math.max(logStart, logEnd - RecordChecksum.TAIL_OFFSETS), logEnd);
    }

    public boolean isEmpty() {
        return endExclusive <= start;
    }

    public boolean contains(long offset) {
        return offset >= start && offset < endExclusive;
    }
}
