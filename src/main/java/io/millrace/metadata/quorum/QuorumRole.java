package io.millrace.metadata.quorum;

import java.util.Optional;

/** The role of a {@link QuorumNode} in leader election. Each role holds the state it needs. Owned by that node. */
sealed interface QuorumRole {
    /** Follower: replicates from a leader, or waits for one. */
    record Following() implements QuorumRole {}

    /** Prospective candidate: runs a pre-vote. */
    record Canvassing(VoteTally campaign) implements QuorumRole {}

    /** Candidate: waits for a majority of votes. */
    record Campaigning(VoteTally campaign) implements QuorumRole {}

    /** Election winner: waits for the snapshot on which its term will start. */
    record FetchingBase(VoteTally campaign, VoteTally.Won won) implements QuorumRole {}

    /** Election winner: waits for a majority to append the first entry of its term. */
    record Starting(ReplicationRound round) implements QuorumRole {}

    /** Leader: has at most one uncommitted entry in flight. */
    record Leading(Optional<ReplicationRound> round) implements QuorumRole {}

    /** Returns the entry that is being replicated to a majority. */
    default Optional<ReplicationRound> pending() {
        if (this instanceof Starting starting) {
            return Optional.of(starting.round());
        }
        return this instanceof Leading leading ? leading.round() : Optional.empty();
    }

    /** Returns what this role is waiting for, as a sentence fragment. */
    default Optional<String> lacks() {
        Optional<VoteTally> asking = Optional.empty();
        if (this instanceof Canvassing canvassing) {
            asking = Optional.of(canvassing.campaign());
        } else if (this instanceof Campaigning campaigning) {
            asking = Optional.of(campaigning.campaign());
        }
        return asking.map(VoteTally::verdict)
                .filter(VoteTally.Waiting.class::isInstance)
                .map(verdict -> ((VoteTally.Waiting) verdict).why())
                .or(() -> pending().map(ReplicationRound::toString));
    }

    /** Returns whether this role times out if other nodes do not respond. */
    default boolean mayExpire() {
        return !(this instanceof Following || this instanceof Leading);
    }
}
