package io.millrace.metadata.quorum;

import java.util.Optional;

/** The role of a {@link QuorumNode} in leader election. Each role holds the state it needs. Owned by that node. */
sealed interface QuorumRole {
    /** Follower: replicates from a leader, or waits for one. */
    record Follower() implements QuorumRole {}

    /** Prospective candidate: runs a pre-vote. */
    record Prospective(VoteTally tally) implements QuorumRole {}

    /** Candidate: waits for a majority of votes. */
    record Candidate(VoteTally tally) implements QuorumRole {}

    /** Election winner: waits for the entries or the snapshot after which its term will start. */
    record FetchingSnapshot(VoteTally tally, VoteTally.Won won) implements QuorumRole {}

    /** Election winner: waits for a majority to append the first entry of its term. */
    record StartingTerm(ReplicationRound round) implements QuorumRole {}

    /** Leader: has at most one uncommitted entry in flight. */
    record Leader(Optional<ReplicationRound> round) implements QuorumRole {}

    /** Returns the entry that is being replicated to a majority. */
    default Optional<ReplicationRound> pending() {
        return switch (this) {
            case StartingTerm starting -> Optional.of(starting.round());
            case Leader leading -> leading.round();
            case Follower _, Prospective _, Candidate _, FetchingSnapshot _ -> Optional.empty();
        };
    }

    /** Returns what this role is waiting for, as a sentence fragment. */
    default Optional<String> waitReason() {
        Optional<VoteTally> tally = switch (this) {
            case Prospective prospective -> Optional.of(prospective.tally());
            case Candidate candidate -> Optional.of(candidate.tally());
            case Follower _, FetchingSnapshot _, StartingTerm _, Leader _ -> Optional.empty();
        };
        return tally.map(VoteTally::result)
                .filter(VoteTally.Waiting.class::isInstance)
                .map(verdict -> ((VoteTally.Waiting) verdict).reason())
                .or(() -> pending().map(ReplicationRound::toString));
    }

    /** Returns whether this role times out if other nodes do not respond. */
    default boolean canTimeOut() {
        return !(this instanceof Follower || this instanceof Leader);
    }
}
