package io.millrace.cluster.register;

import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
import java.util.function.BooleanSupplier;

/**
 * Decides when a cluster can switch from the register to leader election. All members must support elections. In
 * addition, either the register is unresponsive, or all registered brokers have been present for a while, so that none
 * returns with an older version. Owned by the {@link RegisterOrdering}.
 */
final class ElectionSwitchover {
    static final long SETTLED_MS = 60_000;

    private static final long SILENT_MS = 10_000;
    private static final long NEVER = Long.MIN_VALUE;

    private final QuorumLog keeper;
    private final Peers peers;
    private final BooleanSupplier allKnowElections;
    private final long settledMs;
    private long completeSinceMs = NEVER;
    private long silentSinceMs = NEVER;

    ElectionSwitchover(QuorumLog keeper, Peers peers, BooleanSupplier allKnowElections, long settledMs) {
        this.keeper = keeper;
        this.peers = peers;
        this.allKnowElections = allKnowElections;
        this.settledMs = settledMs;
    }

    /** Records whether the register responded. */
    void onHead(boolean answered, long nowMs) {
        if (answered) {
            silentSinceMs = NEVER;
        } else if (silentSinceMs == NEVER) {
            silentSinceMs = nowMs;
        }
    }

    /** Re-evaluates the conditions on a tick. */
    void look(long nowMs) {
        if (!allKnowElections.getAsBoolean()) {
            completeSinceMs = NEVER;
            silentSinceMs = NEVER;
        } else if (!peers.alive().containsAll(keeper.tail().voters())) {
            completeSinceMs = NEVER;
        } else if (completeSinceMs == NEVER) {
            completeSinceMs = nowMs;
        }
    }

    boolean isDue(long nowMs) {
        return (completeSinceMs != NEVER && nowMs - completeSinceMs >= settledMs)
                || (silentSinceMs != NEVER && nowMs - silentSinceMs >= SILENT_MS);
    }
}
