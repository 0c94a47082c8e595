package io.millrace.log.segment;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks which bytes of a segment file are known to be intact: those that this process wrote, and pre-existing bytes
 * that have been verified since the file was opened.
 *
 * <p>Thread-safe because the state is one atomic long. Only one range of pre-existing bytes is tracked, which grows
 * with sequential reads. Any other range must be verified again.
 */
public final class VerifiedRange {
    private final int preexistingBytes;

    /** The start position in the upper 32 bits, and the exclusive end in the lower 32. */
    private final AtomicLong range = new AtomicLong();

    /** Creates a tracker in which the first {@code preexistingBytes} are unverified. */
    VerifiedRange(int preexistingBytes) {
        this.preexistingBytes = preexistingBytes;
    }

    /** End of the bytes that this process has not written. */
    public int preexistingBytes() {
        return preexistingBytes;
    }

    public boolean contains(int from, int to) {
        int end = Math.min(to, preexistingBytes);
        long known = range.get();
        return from >= end || (from >= startOf(known) && end <= endOf(known));
    }

    public boolean containsAll() {
        return contains(0, preexistingBytes);
    }

    public void add(int from, int to) {
        range.accumulateAndGet(pack(from, to), VerifiedRange::union);
    }

    /** Returns the union of the ranges if they touch, otherwise the longer one. */
    private static long union(long known, long added) {
        boolean touch = startOf(added) <= endOf(known) && startOf(known) <= endOf(added);
        if (touch) {
            return pack(Math.min(startOf(known), startOf(added)), Math.max(endOf(known), endOf(added)));
        }
        return endOf(added) - startOf(added) > endOf(known) - startOf(known) ? added : known;
    }

    private static long pack(int from, int to) {
        return (long) from << Integer.SIZE | to;
    }

    private static int startOf(long packed) {
        return (int) (packed >>> Integer.SIZE);
    }

    private static int endOf(long packed) {
        return (int) packed;
    }
}
