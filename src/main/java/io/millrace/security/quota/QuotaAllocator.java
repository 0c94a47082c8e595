package io.millrace.security.quota;

import java.util.Arrays;

/**
 * Divides one quota among brokers. A tenth is split equally, so that no broker has to wait for its first allocation,
 * and the rest by demand: small demands are met in full, and those that cannot be met get equal amounts. Stateless.
 */
final class QuotaAllocator {
    private static final double EQUALLY = 0.1;

    private QuotaAllocator() {}

    /**
     * Returns one broker's fraction. The fractions of all brokers sum to 1.
     *
     * @param demands the demands of all brokers, as fractions of the quota
     * @param index the broker's index in {@code demands}
     */
    static double fraction(double[] demands, int index) {
        double base = EQUALLY / demands.length;
        double[] needs = Arrays.stream(demands)
                .map(demand -> Math.max(0, demand - base))
                .sorted()
                .toArray();
        double left = 1 - EQUALLY;
        double most = Double.POSITIVE_INFINITY;
        for (int met = 0; met < needs.length; met++) {
            double even = left / (needs.length - met);
            if (needs[met] > even) {
                most = even;
                left = 0;
                break;
            }
            left -= needs[met];
        }
        return base + Math.min(Math.max(0, demands[index] - base), most) + left / demands.length;
    }
}
