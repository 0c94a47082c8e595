package io.millrace.metadata.quorum;

import java.io.IOException;
import java.util.Optional;

/**
 * Port to the legacy protocol, which ordered commits before the quorum had leader election. A node uses it until all
 * members can do without it, and never afterwards. To be removed with the package {@code cluster.register}.
 */
public interface LegacyCpOrdering {
    /** Creates the legacy protocol for a node from the components that both protocols share. */
    @FunctionalInterface
    interface Factory {
        LegacyCpOrdering create(QuorumLog keeper, Peers peers);
    }

    /** Returns whether the members can switch to leader election. Called while this node has no leader. */
    boolean canSwitchToElections();

    /** Called when the membership changes. */
    void onMembers();

    /** Advances the clock: resends messages that may have been lost, and times out stalled steps. */
    void tick(long nowMs);

    /** Called when a node is known to have voted in this term. */
    void onTerm(long term);

    /** Handles a message that may be a response to one of its requests. */
    void onResponse(int from, Message answer) throws IOException;

    /** Consumes the snapshot if it requested it, and returns whether it did. */
    boolean acceptSnapshot(Message.Snapshot history) throws IOException;

    /** Called when entries are missing locally and this node may not fetch them from just any peer. */
    void onMissingEntries();

    /**
     * Performs any work that is due.
     *
     * @param waiting an entry that this node wants to append to the committed log
     */
    void advance(Optional<Entry> waiting);

    /** Returns why this node cannot read or change the metadata, as a sentence fragment; empty if it can. */
    String waitReason();
}
