package io.millrace.security.quota;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas.Share;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Shares each quota across the brokers of a cluster. Every second, each broker reports its clients' demand to the
 * others and derives its own fraction from their reports. All brokers use the same algorithm, so the fractions sum to
 * 1. An increase takes effect one round late, after the others have reduced theirs.
 *
 * <p>Confined to one context. Invariant: a broker that has not reported for a while has no demand and is not counted.
 */
public final class QuotaSharing {
    private static final long SILENT_MS = 4_000;

    /** The factor by which a client's usage may grow before the next round. */
    private static final double HEADROOM = 1.25;

    /** The fraction of demand retained after an idle round, because many clients are bursty. */
    private static final double REMEMBERED = 0.7;

    private static final double NOTHING = 0.001;

    /** The maximum number of quotas in a report. Any others are split equally among the brokers. */
    private static final int MOST = 10_000;

    private final QuotaMeters meters;
    private final Clock clock;
    private final Map<Integer, Heard> others = new HashMap<>();
    private Map<Share, Double> own = Map.of();
    private Map<Share, Double> parts = Map.of();
    private long turnedMs;

    private record Heard(Map<Share, Double> demands, long atMs) {}

    public QuotaSharing(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
        this.turnedMs = clock.monotonicMs();
    }

    /** Records another broker's demand, as a fraction of each quota. */
    public void heard(int nodeId, Map<Share, Double> demands) {
        others.put(nodeId, new Heard(Map.copyOf(demands), clock.monotonicMs()));
    }

    /**
     * Runs one round: updates this broker's fractions from the demands of all brokers.
     *
     * @param otherNodes the other brokers that are not known to be down
     * @return this broker's demand, to be sent to the others
     */
    public Map<Share, Double> turn(Set<Integer> otherNodes) {
        long nowMs = clock.monotonicMs();
        others.keySet().retainAll(otherNodes);
        otherNodes.forEach(node -> others.putIfAbsent(node, new Heard(Map.of(), nowMs)));
        own = demands(Math.max(1, nowMs - turnedMs));
        turnedMs = nowMs;
        Heard[] present = others.values().stream()
                .filter(heard -> nowMs - heard.atMs() <= SILENT_MS)
                .toArray(Heard[]::new);
        double equal = 1.0 / (present.length + 1);
        Set<Share> shares = new HashSet<>(own.keySet());
        for (Heard heard : present) {
            shares.addAll(heard.demands().keySet());
        }
        Map<Share, Double> next = new HashMap<>();
        Map<Share, Double> taken = new HashMap<>();
        for (Share share : shares) {
            double part = part(share, present);
            next.put(share, part);
            taken.put(share, Math.min(part, parts.getOrDefault(share, equal)));
        }
        parts = next;
        meters.divide(share -> taken.getOrDefault(share, equal));
        return own;
    }

    private double part(Share share, Heard[] present) {
        double[] demands = new double[present.length + 1];
        demands[0] = own.getOrDefault(share, 0.0);
        for (int index = 0; index < present.length; index++) {
            demands[index + 1] = present[index].demands().getOrDefault(share, 0.0);
        }
        return QuotaAllocator.of(demands, 0);
    }

    private Map<Share, Double> demands(long tookMs) {
        Map<Share, Double> needed = new HashMap<>();
        meters.takeUsed(tookMs).forEach((share, used) -> {
            double need = Math.min(1, Math.max(used * HEADROOM, own.getOrDefault(share, 0.0) * REMEMBERED));
            if (need > NOTHING && needed.size() < MOST) {
                needed.put(share, need);
            }
        });
        return Map.copyOf(needed);
    }

    /** Stops sharing, so that each broker enforces the whole quota again. */
    public void end() {
        others.clear();
        own = Map.of();
        parts = Map.of();
        meters.divide(share -> 1);
    }
}
