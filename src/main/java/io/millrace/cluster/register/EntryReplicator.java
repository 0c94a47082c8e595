package io.millrace.cluster.register;

import io.millrace.cluster.register.Step.Replicating;
import io.millrace.cluster.register.Step.Starting;
import io.millrace.cluster.register.Step.SwappingStart;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
import io.millrace.metadata.quorum.ReplicationRound;
import java.util.Optional;

/**
 * Replicates an entry from the local log to a majority. The entry either is already in the register, or starts a term
 * and is written to the register afterwards. Owned by the {@link RegisterOrdering}.
 */
final class EntryReplicator {
    private final int nodeId;
    private final QuorumLog keeper;
    private final Peers peers;
    private final HeadPort head;
    private final RegisterState registerState;

    EntryReplicator(int nodeId, QuorumLog keeper, Peers peers, HeadPort head, RegisterState registerState) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.head = head;
        this.registerState = registerState;
    }

    /** Starts replicating an entry that the register holds. */
    void replicate(Entry entry) {
        ReplicationRound replicationRound = new ReplicationRound(entry, nodeId);
        registerState.become(new Replicating(replicationRound));
        begin(replicationRound);
    }

    /** Starts replicating the first entry of a term. */
    void replicateStart(Optional<EntryId> observedHead, Entry start) {
        ReplicationRound replicationRound = new ReplicationRound(start, nodeId);
        registerState.become(new Starting(replicationRound, observedHead));
        begin(replicationRound);
    }

    private void begin(ReplicationRound replicationRound) {
        peers.broadcast(new AppendRequest(replicationRound.entry(), false));
        count(replicationRound);
    }

    /** Resends the entry to the nodes that have not acknowledged it. */
    void repeat() {
        registerState
                .step()
                .pending()
                .ifPresent(replicationRound -> peers.send(
                        replicationRound::awaitsAckFrom, new AppendRequest(replicationRound.entry(), false)));
    }

    /** Handles an append response. */
    void onAppended(int from, AppendResponse appended) {
        registerState.step().pending().ifPresent(replicationRound -> {
            replicationRound.onAppendResponse(from, appended.last());
            count(replicationRound);
        });
    }

    /** Ends the round if its entry is known by other means to be committed. */
    void endIfEffective() {
        if (registerState.step() instanceof Replicating replicating
                && keeper.committed().last().covers(replicating.round().entry().id())) {
            registerState.rest();
        }
    }

    private void count(ReplicationRound replicationRound) {
        if (!replicationRound.hasMajority()) {
            return;
        }
        keeper.onMajority(replicationRound.entry().id());
        peers.broadcast(new CommitNotice(keeper.committed().last(), keeper.term(), false));
        if (registerState.step() instanceof Starting starting) {
            registerState.become(new SwappingStart());
            head.swap(starting.observedHead(), replicationRound.entry());
        } else {
            registerState.settle();
        }
    }
}
