package io.millrace.cli.group;

import io.millrace.cli.client.StartPosition;

/** The target of an offset reset in each partition. */
sealed interface OffsetTarget {
    /** An absolute position, independent of the committed offset. */
    record Absolute(StartPosition position) implements OffsetTarget {}

    /** A shift from the committed offset, backward if negative. */
    record Shift(long records) implements OffsetTarget {}

    /**
     * The offsets of a partition when the plan is made. Immutable.
     *
     * @param committed -1 if nothing is committed
     * @param firstSince the first offset at the requested time, or -1 if there is none; used only for timestamp targets
     */
    record Bounds(long start, long endExclusive, long committed, long firstSince) {}

    /** Returns the new offset, clamped to the partition's offset range. */
    default long resolve(Bounds bounds) {
        long wanted;
        if (this instanceof Shift shift) {
            long from = bounds.committed() < 0 ? bounds.start() : bounds.committed();
            wanted = from + shift.records();
        } else {
            wanted = offsetFor(((Absolute) this).position(), bounds);
        }
        return Math.max(bounds.start(), Math.min(wanted, bounds.endExclusive()));
    }

    private static long offsetFor(StartPosition position, Bounds bounds) {
        if (position instanceof StartPosition.At at) {
            return at.offset();
        }
        if (position instanceof StartPosition.Since) {
            return bounds.firstSince() < 0 ? bounds.endExclusive() : bounds.firstSince();
        }
        if (position instanceof StartPosition.Last last) {
            return bounds.endExclusive() - last.count();
        }
        return position instanceof StartPosition.End ? bounds.endExclusive() : bounds.start();
    }
}
