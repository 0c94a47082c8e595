package io.millrace.feature.balancer.runtime;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Pauses optional moves while a broker's produce latency is much worse than before the moves began. Confined to the
 * balancer's worker.
 */
final class LatencyGuard {
    private static final double FACTOR = 2;

    /** A smaller increase is within the noise of a p99 over a few seconds. */
    private static final double MIN_INCREASE_MS = 50;

    /** Latency that stays high for this many rounds without any move has another cause, and becomes the baseline. */
    static final int MAX_IDLE_ROUNDS = 10;

    private final Map<Integer, Double> baselineMs = new HashMap<>();

    /** The rounds since a replica was last being moved. */
    private int idleRounds = MAX_IDLE_ROUNDS;

    /**
     * Takes the measurements of one round and returns the reason to pause, if there is one.
     *
     * @param p99Ms the produce latency of each broker; 0 if it had no requests
     * @param moving whether replicas have been moved since the previous round
     */
    Optional<String> check(Map<Integer, Double> p99Ms, boolean moving) {
        idleRounds = moving ? 0 : Math.min(MAX_IDLE_ROUNDS, idleRounds + 1);
        if (idleRounds == MAX_IDLE_ROUNDS) {
            baselineMs.keySet().retainAll(p99Ms.keySet());
            p99Ms.forEach((broker, now) -> {
                if (now > 0) {
                    baselineMs.merge(broker, now, (before, latest) -> (before + latest) / 2);
                }
            });
            return Optional.empty();
        }
        for (Map.Entry<Integer, Double> now : new TreeMap<>(p99Ms).entrySet()) {
            double before = baselineMs.getOrDefault(now.getKey(), 0.0);
            if (before > 0 && now.getValue() > Math.max(before * FACTOR, before + MIN_INCREASE_MS)) {
                return Optional.of(String.format(
                        Locale.ROOT,
                        "The p99 produce latency of broker %d is %.0f ms, and was %.0f ms before the moves began. Only"
                                + " required moves start until it recovers. If this recurs, lower"
                                + " balance.bytes.per.second.",
                        now.getKey(),
                        now.getValue(),
                        before));
            }
        }
        return Optional.empty();
    }
}
