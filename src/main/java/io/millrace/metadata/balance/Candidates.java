package io.millrace.metadata.balance;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * The partitions that a broker could give up, best first. Past the best few dozen, it skips ever more of them, so that
 * a broker with 30,000 replicas offers about 500 that cover the whole range. Confined to one plan.
 */
final class Candidates {
    /** The score of a partition that is not a candidate. */
    static final double UNFIT = -1;

    private static final int STRIDE_GROWTH = 64;

    /** Each entry has the score's bits above the partition's index, which sorts like the score. */
    private final long[] entries;

    private final int count;
    private int rank;

    /** Ranks a broker's replicas by a score that is either {@link #UNFIT} or not negative. */
    Candidates(Broker broker, IntToDoubleFunction scoreOfPartition) {
        entries = new long[broker.hostedCount()];
        int found = 0;
        for (int at = 0; at < entries.length; at++) {
            int partition = broker.hosted(at);
            double score = scoreOfPartition.applyAsDouble(partition);
            if (score >= 0) {
                entries[found++] = (long) Float.floatToIntBits((float) score) << Integer.SIZE | partition;
            }
        }
        count = found;
        Arrays.sort(entries, 0, count);
    }

    /** Scores how well an amount matches the wanted one: the amount itself up to it, and less again beyond it. */
    static double fit(double amount, double wanted) {
        return amount <= wanted ? amount : wanted * wanted / amount;
    }

    int count() {
        return count;
    }

    boolean hasNext() {
        return rank < count;
    }

    int next() {
        int partition = (int) entries[count - 1 - rank];
        rank += 1 + rank / STRIDE_GROWTH;
        return partition;
    }
}
