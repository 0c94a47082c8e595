package io.millrace.feature.search.tally;

/** A size histogram with sum and maximum, and four buckets per power of two. Confined to one thread at a time. */
public final class Sizes {
    private static final int STEPS = 4;

    private final long[] upTo = new long[STEPS * Integer.SIZE];
    private long count;
    private long sumBytes;
    private int largestBytes;

    Sizes() {}

    void add(int bytes) {
        upTo[bucketOf(bytes)]++;
        count++;
        sumBytes += bytes;
        largestBytes = Math.max(largestBytes, bytes);
    }

    /**
     * A summary of the histogram. Immutable.
     *
     * @param medianUpToBytes an upper bound of the median
     * @param mostUpToBytes an upper bound of the 99th percentile
     */
    public record Summary(long count, long sumBytes, int largestBytes, int medianUpToBytes, int mostUpToBytes) {
        public long averageBytes() {
            return count == 0 ? 0 : sumBytes / count;
        }
    }

    Summary summary() {
        return new Summary(count, sumBytes, largestBytes, boundOf(0.5), boundOf(0.99));
    }

    /** Returns the first bucket whose upper bound is at least this size. */
    private static int bucketOf(int bytes) {
        if (bytes <= STEPS) {
            return Math.max(0, bytes - 1);
        }
        int power = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(bytes - 1);
        int within = ((bytes - 1) >>> (power - 2)) - STEPS;
        return STEPS * (power - 1) + within;
    }

    private static long bound(int bucketOf) {
        return bucketOf < STEPS ? bucketOf + 1 : (STEPS + 1L + bucketOf % STEPS) << (bucketOf / STEPS - 1);
    }

    private int boundOf(double share) {
        long wanted = (long) Math.ceil(count * share);
        long seen = 0;
        for (int step = 0; step < upTo.length; step++) {
            seen += upTo[step];
            if (seen >= wanted && wanted > 0) {
                return (int) Math.min(largestBytes, bound(step));
            }
        }
        return 0;
    }
}
