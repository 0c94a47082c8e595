package io.millrace.metadata.balance;

import io.millrace.metadata.ClusterImage;
import java.util.List;
import java.util.Map;

/**
 * Everything that one plan is based on. Immutable. All times are from the same clock as {@code nowMs}.
 *
 * @param reports the latest report of each broker that has one, by node ID
 * @param downSinceMs when each inactive broker was first seen to be down; one without an entry is not replaced
 * @param inFlight the balancer's own unfinished moves; any other reassignment in the image is left alone
 * @param recent the moves that ended within {@link BalanceSettings#cooldownMs}; older ones are ignored
 */
public record BalanceInput(
        ClusterImage image,
        long nowMs,
        Map<Integer, BrokerReport> reports,
        Map<Integer, Long> downSinceMs,
        List<Move> inFlight,
        List<RecentMove> recent,
        BalanceSettings settings) {
    public BalanceInput {
        reports = Map.copyOf(reports);
        downSinceMs = Map.copyOf(downSinceMs);
        inFlight = List.copyOf(inFlight);
        recent = List.copyOf(recent);
    }

    /** A move that has completed, failed or been canceled. */
    public record RecentMove(Move move, long endedAtMs) {}
}
