package io.millrace.metadata.balance;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * The partitions that a broker could give up, best first. Past the best ones it skips ever more, which bounds the
 * search and still covers the whole range. Confined to one plan.
 */
final class Candidates {
    /** The score of a partition that is not a candidate. */
    static final double UNFIT = -1;

    private final int strideGrowth;

    /** Each entry has the score's bits above the partition's index, which sorts like the score. */
    private final long[] entries;

    private final int count;
    private int rank;

    /** Ranks a broker's replicas for an optional move. Of 30,000 replicas, about 130 are offered. */
    static Candidates sample(Broker broker, IntToDoubleFunction scoreOfPartition) {
        return new Candidates(broker, 16, scoreOfPartition);
    }

    /** Ranks a broker's replicas for a required move. Of 30,000 replicas, about 2,400 are offered. */
    static Candidates thorough(Broker broker, IntToDoubleFunction scoreOfPartition) {
        return new Candidates(broker, 512, scoreOfPartition);
    }

    /** A score is either {@link #UNFIT} or not negative. */
    private Candidates(Broker broker, int strideGrowth, IntToDoubleFunction scoreOfPartition) {
        this.strideGrowth = strideGrowth;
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
        rank += 1 + rank / strideGrowth;
        return partition;
    }
}
