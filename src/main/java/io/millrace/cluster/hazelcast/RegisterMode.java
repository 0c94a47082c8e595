package io.millrace.cluster.hazelcast;

import io.millrace.metadata.quorum.MetadataLogState;

/**
 * Whether a broker participates in the head register of the legacy protocol. To be removed with {@code
 * cluster.register}, after which no broker runs a CP subsystem.
 */
public enum RegisterMode {
    /** The metadata log has switched to leader election. */
    NEVER,
    /** The broker has no cluster metadata yet, and does what the members it finds do. */
    WHERE_OTHERS_DO,
    /** The metadata log is ordered by the register. */
    ALWAYS;

    /** Returns the mode that a broker's metadata log requires. */
    public static RegisterMode of(MetadataLogState journal) {
        if (journal.state().quorumElections()) {
            return NEVER;
        }
        return journal.last().term() == 0 ? WHERE_OTHERS_DO : ALWAYS;
    }
}
