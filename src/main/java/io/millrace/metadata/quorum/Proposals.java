package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.Effective;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Proposal.Undecided;
import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Drives this node's proposals, one at a time. It turns a proposal into an entry, resends it to the leader until the
 * committed log shows the outcome, and then completes it. Owned by the {@link QuorumNode}.
 */
final class Proposals {
    private final int nodeId;
    private final QuorumLog keeper;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final LeaderRole leaderRole;
    private long sequence;
    private @Nullable PendingProposal pendingProposal;

    Proposals(
            int nodeId,
            QuorumLog keeper,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            LeaderRole leaderRole,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.leaderRole = leaderRole;
        this.sequence = random.nextLong();
    }

    /**
     * Accepts a proposal. If an earlier one is still pending, its caller gave up on it while this node was stalled and
     * its clock did not advance.
     */
    void take(Proposal proposal) {
        abandon("the request timed out");
        pendingProposal = new PendingProposal(proposal);
    }

    /** Completes the pending proposal as undecided before its deadline. It may still be committed. */
    void abandon(String why) {
        PendingProposal waiting = pendingProposal;
        if (waiting != null) {
            answer(waiting, new Undecided(why));
        }
    }

    /** Completes the pending proposal as undecided if its deadline has passed. It may still be committed. */
    void expire(String why) {
        PendingProposal waiting = pendingProposal;
        if (waiting != null && waiting.isOverdue(quorumState.nowMs())) {
            answer(waiting, new Undecided(why.isEmpty() ? "the request timed out" : why));
        }
    }

    /**
     * Completes the pending proposal if the committed log shows its outcome. Otherwise returns the entry to append to
     * the committed log.
     */
    Optional<Entry> next() {
        PendingProposal waiting = pendingProposal;
        if (waiting == null) {
            return Optional.empty();
        }
        Optional<Proposal.Result> result = waiting.result(keeper.effective(), keeper.recent());
        if (result.isPresent()) {
            answer(waiting, result.get());
            return Optional.empty();
        }
        if (keeper.effective().isBlank()) {
            return Optional.empty();
        }
        Optional<Entry> entry = waiting.entryBehind(keeper.effective(), nodeId, sequence++);
        if (entry.isEmpty()) {
            answer(waiting, new Proposal.Refused("only one voter can be added or removed at a time"));
        }
        return entry;
    }

    /**
     * Sends the pending entry if that is due: first to the leader, and on retries to a random node, which forwards it.
     */
    void say(Entry entry) throws IOException {
        PendingProposal waiting = pendingProposal;
        if (waiting == null || !waiting.isToBeSaid(quorumState.nowMs())) {
            return;
        }
        boolean isFirst = waiting.say(quorumState.nowMs()) == 0;
        Propose propose = new Propose(entry, false);
        if (quorumState.isLeading()) {
            leaderRole.onPropose(nodeId, propose);
            next(); // already committed if this node alone is a majority
        } else if (isFirst && leaderTracker.isLed(quorumState.nowMs())) {
            peers.tell(leaderTracker.leader(), propose);
        } else {
            peers.tellAnyOther(propose);
        }
    }

    /**
     * Handles another node's proposal. A non-leader forwards it once, since the sender may be the only node that cannot
     * reach the leader.
     */
    void onPropose(int from, Propose propose, Effective here) throws IOException {
        if (quorumState.isLeading()) {
            leaderRole.onPropose(from, propose);
        } else if (!propose.passedOn()) {
            if (leaderTracker.isLedByOtherThan(from, quorumState.nowMs())) {
                peers.tell(leaderTracker.leader(), new Propose(propose.entry(), true));
            }
            peers.tell(from, here);
        }
    }

    private void answer(PendingProposal waiting, Proposal.Result result) {
        pendingProposal = null;
        waiting.answer(result);
    }
}
