package io.millrace.cluster.register;

import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.ReplicationRound;
import io.millrace.metadata.quorum.VoteTally;
import java.util.Optional;

/** The current step of a {@link RegisterOrdering}. Each step holds the state it needs. Owned by that node. */
sealed interface Step {
    /** No step is in progress. */
    record Idle() implements Step {}

    /** Waits for a register read. */
    record Reading() implements Step {}

    /** Waits for a snapshot of the log that precedes the register's entry. */
    record Fetching(Entry head) implements Step {}

    /** Waits for the compare-and-set of a proposal. */
    record Swapping(Entry entry) implements Step {}

    /** Waits for a majority to append an entry. */
    record Replicating(ReplicationRound round) implements Step {}

    /** Waits for a majority of votes. */
    record Campaigning(VoteTally campaign, Optional<EntryId> observedHead) implements Step {}

    /** Waits for the snapshot on which a term will start. */
    record FetchingBase(VoteTally campaign, VoteTally.Won won, Optional<EntryId> observedHead) implements Step {}

    /**
     * Waits for a majority to append the first entry of a term.
     *
     * @param observedHead the register's previous value
     */
    record Starting(ReplicationRound round, Optional<EntryId> observedHead) implements Step {}

    /** Waits for the compare-and-set of the first entry of a term. */
    record SwappingStart() implements Step {}

    /** Returns the entry that this step is replicating to a majority. */
    default Optional<ReplicationRound> pending() {
        if (this instanceof Replicating replicating) {
            return Optional.of(replicating.round());
        }
        return this instanceof Starting starting ? Optional.of(starting.round()) : Optional.empty();
    }

    /**
     * Returns what the step is waiting for, as a sentence fragment, if that adds to the reason recorded when it
     * started.
     */
    default Optional<String> waitsFor() {
        return pending().map(ReplicationRound::toString);
    }

    /** Returns whether the step is part of starting a term. */
    default boolean startsTerm() {
        return this instanceof Campaigning || this instanceof FetchingBase || this instanceof Starting;
    }

    /** Returns whether a vote in the given term supersedes this step. */
    default boolean isOutdoneBy(long term) {
        if (this instanceof Campaigning campaigning) {
            return campaigning.campaign().term() <= term;
        }
        return pending()
                .filter(replicationRound -> replicationRound.entry().id().term() < term)
                .isPresent();
    }

    /** Returns whether the step waits for other nodes, which may never respond. Register calls always complete. */
    default boolean dependsOnMessages() {
        return !(this instanceof Idle
                || this instanceof Reading
                || this instanceof Swapping
                || this instanceof SwappingStart);
    }
}
