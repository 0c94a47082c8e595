package io.millrace.feature.balancer.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.move.MoveRegistration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Finds the moves whose new replica does not catch up. Confined to the balancer's worker. */
final class MoveProgress {
    static final long STALL_MS = 600_000;

    private Map<MoveRegistration, LowestLag> lowest = Map.of();

    private record LowestLag(long lag, long sinceMs) {}

    /**
     * Returns the moves whose lag has reached no new low for {@link #STALL_MS}, each with the reason to cancel it.
     *
     * @param lags the lag of each new replica, if its leader has reported one
     */
    Map<MoveRegistration, String> stalled(
            Collection<MoveRegistration> inFlight, Map<MoveRegistration, Long> lags, long nowMs) {
        Map<MoveRegistration, LowestLag> next = new HashMap<>();
        Map<MoveRegistration, String> stalled = new HashMap<>();
        for (MoveRegistration move : inFlight) {
            long lag = lags.getOrDefault(move, Long.MAX_VALUE);
            LowestLag before = lowest.get(move);
            LowestLag now = before == null || lag < before.lag() ? new LowestLag(lag, nowMs) : before;
            next.put(move, now);
            if (nowMs - now.sinceMs() >= STALL_MS) {
                stalled.put(
                        move,
                        "The lag of the new replica on broker " + move.adding().get(0) + " has not decreased for "
                                + Amounts.duration(STALL_MS) + ". Check that broker's log. If the partition is written"
                                + " faster than balance.bytes.per.second, raise that config.");
            }
        }
        lowest = next;
        return stalled;
    }
}
