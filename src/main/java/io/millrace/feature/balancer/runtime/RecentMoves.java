package io.millrace.feature.balancer.runtime;

import io.millrace.common.Clock;
import io.millrace.metadata.balance.BalanceInput.RecentMove;
import io.millrace.metadata.move.MoveRegistration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The moves that ended within the cooldown. A new controller starts with those in the history, and then also keeps
 * those that a large cluster pushes out of it. Confined to the balancer's worker.
 */
final class RecentMoves {
    private final Clock clock;
    private final Map<MoveRegistration, RecentMove> recent = new HashMap<>();

    RecentMoves(Clock clock) {
        this.clock = clock;
    }

    /** Returns the recent moves, with their ends converted to monotonic time. */
    List<RecentMove> update(List<MoveRegistration> history, long cooldownMs) {
        long nowMs = clock.monotonicMs();
        for (MoveRegistration move : history) {
            long ageMs = Math.max(0, clock.nowMs() - move.end().orElseThrow().timeMs());
            if (ageMs < cooldownMs) {
                recent.computeIfAbsent(move, ended -> new RecentMove(Moves.planned(ended), nowMs - ageMs));
            }
        }
        recent.values().removeIf(move -> nowMs - move.endedAtMs() >= cooldownMs);
        return List.copyOf(recent.values());
    }
}
