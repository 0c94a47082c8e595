package io.millrace.security.quota;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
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
    private static final long REPORT_TTL_MS = 4_000;

    /** The factor by which a client's usage may grow before the next round. */
    private static final double HEADROOM = 1.25;

    /** The fraction of demand retained after an idle round, because many clients are bursty. */
    private static final double DEMAND_RETENTION = 0.7;

    private static final double MIN_DEMAND = 0.001;

    /** The maximum number of quotas in a report. Any others are split equally among the brokers. */
    private static final int MAX_REPORTED = 10_000;

    private final QuotaMeters meters;
    private final Clock clock;
    private final Map<Integer, PeerReport> peerReports = new HashMap<>();
    private Map<QuotaKey, Double> localDemands = Map.of();
    private Map<QuotaKey, Double> fractions = Map.of();
    private long lastRoundMs;

    private record PeerReport(Map<QuotaKey, Double> demands, long atMs) {}

    public QuotaSharing(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
        this.lastRoundMs = clock.monotonicMs();
    }

    /** Records another broker's demand, as a fraction of each quota. */
    public void onPeerReport(int nodeId, Map<QuotaKey, Double> demands) {
        peerReports.put(nodeId, new PeerReport(Map.copyOf(demands), clock.monotonicMs()));
    }

    /**
     * Runs one round: updates this broker's fractions from the demands of all brokers.
     *
     * @param otherNodes the other brokers that are not known to be down
     * @return this broker's demand, to be sent to the others
     */
    public Map<QuotaKey, Double> runRound(Set<Integer> otherNodes) {
        long nowMs = clock.monotonicMs();
        peerReports.keySet().retainAll(otherNodes);
        otherNodes.forEach(node -> peerReports.putIfAbsent(node, new PeerReport(Map.of(), nowMs)));
        localDemands = demands(Math.max(1, nowMs - lastRoundMs));
        lastRoundMs = nowMs;
        PeerReport[] present = peerReports.values().stream()
                .filter(heard -> nowMs - heard.atMs() <= REPORT_TTL_MS)
                .toArray(PeerReport[]::new);
        double equal = 1.0 / (present.length + 1);
        Set<QuotaKey> shares = new HashSet<>(localDemands.keySet());
        for (PeerReport heard : present) {
            shares.addAll(heard.demands().keySet());
        }
        Map<QuotaKey, Double> next = new HashMap<>();
        Map<QuotaKey, Double> taken = new HashMap<>();
        for (QuotaKey share : shares) {
            double part = fraction(share, present);
            next.put(share, part);
            taken.put(share, Math.min(part, fractions.getOrDefault(share, equal)));
        }
        fractions = next;
        meters.setFractions(share -> taken.getOrDefault(share, equal));
        return localDemands;
    }

    private double fraction(QuotaKey share, PeerReport[] present) {
        double[] demands = new double[present.length + 1];
        demands[0] = localDemands.getOrDefault(share, 0.0);
        for (int index = 0; index < present.length; index++) {
            demands[index + 1] = present[index].demands().getOrDefault(share, 0.0);
        }
        return QuotaAllocator.fraction(demands, 0);
    }

    private Map<QuotaKey, Double> demands(long tookMs) {
        Map<QuotaKey, Double> needed = new HashMap<>();
        meters.drainUsage(tookMs).forEach((share, used) -> {
            double need =
                    Math.min(1, Math.max(used * HEADROOM, localDemands.getOrDefault(share, 0.0) * DEMAND_RETENTION));
            if (need > MIN_DEMAND && needed.size() < MAX_REPORTED) {
                needed.put(share, need);
            }
        });
        return Map.copyOf(needed);
    }

    /** Stops sharing, so that each broker enforces the whole quota again. */
    public void stop() {
        peerReports.clear();
        localDemands = Map.of();
        fractions = Map.of();
        meters.setFractions(share -> 1);
    }
}
