package io.millrace.metadata.quorum;

import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.JournalsElect;
import io.millrace.metadata.quorum.Message.Canvass;
import io.millrace.metadata.quorum.Message.Fetch;
import io.millrace.metadata.quorum.Message.History;
import io.millrace.metadata.quorum.Message.Polled;
import io.millrace.metadata.quorum.Message.Prepare;
import io.millrace.metadata.quorum.Message.Promised;
import io.millrace.metadata.quorum.QuorumRole.Campaigning;
import io.millrace.metadata.quorum.QuorumRole.Canvassing;
import io.millrace.metadata.quorum.QuorumRole.FetchingBase;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The candidate role. The node runs a pre-vote, requests votes, fetches the most up-to-date log among its voters, and
 * appends the first entry of its term to that log. Owned by the {@link QuorumNode}.
 *
 * <pre>
 *   Canvassing ──pre-vote won──► Campaigning ──vote won──► (FetchingBase) ──► Starting ──► {@link LeaderRole}
 * </pre>
 *
 * <p>The pre-vote is non-binding and writes nothing to disk. A node that is in contact with another leader does not
 * grant it, so a node that has only lost its own link to the leader cannot disrupt the quorum.
 */
final class CandidateRole {
    /** Placeholder where no term applies, as in a pre-vote. */
    private static final long NO_TERM = 0;

    private final int nodeId;
    private final InitialVoters initialVoters;
    private final QuorumLog keeper;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final LeaderRole leaderRole;
    private long sequence;

    /** @param initialVoters decides which nodes with empty logs may bootstrap a cluster */
    CandidateRole(
            int nodeId,
            InitialVoters initialVoters,
            QuorumLog keeper,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            LeaderRole leaderRole,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.initialVoters = initialVoters;
        this.keeper = keeper;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.leaderRole = leaderRole;
        this.sequence = random.nextLong();
    }

    /**
     * Called when this node has no leader. Starts a pre-vote if its election delay has elapsed and enough voters are
     * alive.
     */
    void stand() throws IOException {
        MetadataLogState tail = keeper.tail();
        Set<Integer> voters = tail.isBlank() ? peers.alive() : tail.voters();
        int turn = peers.inOrder().stream()
                .filter(node -> voters.contains(node) && !leaderTracker.hasResigned(node))
                .toList()
                .indexOf(nodeId);
        if (turn < 0) {
            quorumState.waitFor("voters %s have not elected a leader yet".formatted(voters));
            leaderTracker.restart();
        } else if (!Majority.of(voters, peers.alive())
                && keeper.promised(NO_TERM).changed()) {
            quorumState.waitFor(Majority.missing(voters, peers.alive()));
            leaderTracker.restart();
        } else if (leaderTracker.takeTurn(turn, quorumState.nowMs())) {
            canvass();
        }
    }

    private void canvass() throws IOException {
        String missing = keeper.tail().isBlank() ? initialVoters.missing(peers.alive()) : "";
        if (!missing.isEmpty()) {
            quorumState.waitFor(missing);
            return;
        }
        VoteTally canvass = new VoteTally(NO_TERM, initialVoters);
        canvass.onPromised(nodeId, keeper.promised(NO_TERM));
        quorumState.become(new Canvassing(canvass));
        peers.tellOthers(new Canvass());
        poll(canvass);
    }

    /** Sends the pre-vote request to a node that was not yet listening when it was broadcast. */
    void ask(int node) {
        if (quorumState.duty() instanceof Canvassing) {
            peers.tell(node, new Canvass());
        }
    }

    /** Yields to a concurrent candidate that comes earlier in the member order, to avoid a split vote. */
    void giveWay(int asker) {
        List<Integer> inOrder = peers.inOrder();
        if (inOrder.contains(asker) && inOrder.indexOf(asker) < inOrder.indexOf(nodeId)) {
            leaderTracker.restart();
            if (quorumState.duty() instanceof Canvassing) {
                quorumState.follow();
            }
        }
    }

    /** Returns the pre-vote response of a node that has no other leader. */
    Polled poll() {
        return new Polled(keeper.highestTerm(), keeper.promised(NO_TERM));
    }

    /** Handles a pre-vote response. */
    void onPolled(int from, Polled polled) throws IOException {
        keeper.hear(polled.term());
        if (quorumState.duty() instanceof Canvassing canvassing) {
            canvassing.campaign().onPromised(from, polled.standing());
            poll(canvassing.campaign());
        }
    }

    private void poll(VoteTally canvass) throws IOException {
        if (canvass.verdict() instanceof VoteTally.Won won) {
            boolean founding = won.base().equals(EntryId.NONE);
            if (keeper.tail().isBlank() == founding) {
                campaign();
            }
        }
    }

    private void campaign() throws IOException {
        long term = keeper.highestTerm() + 1;
        keeper.promise(term);
        VoteTally voteTally = new VoteTally(term, initialVoters);
        voteTally.onPromised(nodeId, keeper.promised(term));
        quorumState.become(new Campaigning(voteTally));
        peers.tellOthers(new Prepare(term, true));
        count(voteTally);
    }

    /** Resends the vote request, in case messages were lost. */
    void repeat() {
        if (quorumState.duty() instanceof Campaigning campaigning) {
            peers.tellOthers(new Prepare(campaigning.campaign().term(), true));
        }
    }

    /** Handles a granted vote. */
    void onPromised(int from, Promised promised) throws IOException {
        if (quorumState.duty() instanceof Campaigning campaigning) {
            campaigning.campaign().onPromised(from, promised);
            count(campaigning.campaign());
        }
    }

    private void count(VoteTally voteTally) throws IOException {
        if (voteTally.verdict() instanceof VoteTally.Won won) {
            if (keeper.tail().last().equals(won.base())) {
                startBehind(voteTally, won, keeper.tail(), keeper.recent().toList());
            } else {
                quorumState.become(new FetchingBase(voteTally, won));
                peers.tell(won.holder(), new Fetch());
            }
        }
    }

    /** Starts the term if this snapshot is the base that it was waiting for, and returns whether it was. */
    boolean takes(History history) throws IOException {
        if (quorumState.duty() instanceof FetchingBase fetching
                && history.journal().last().equals(fetching.won().base())) {
            startBehind(fetching.campaign(), fetching.won(), history.journal(), history.recent());
            return true;
        }
        return false;
    }

    private void startBehind(VoteTally voteTally, VoteTally.Won won, MetadataLogState base, List<EntryId> recent)
            throws IOException {
        if (voteTally.term() < keeper.term()) {
            giveUp(); // this node has since voted for another candidate
            return;
        }
        EntryId entryId = new EntryId(voteTally.term(), base.last().version() + 1, nodeId, sequence++);
        List<MetadataChange> changes = base.state().journalsElect() ? List.of() : List.of(new JournalsElect());
        Entry start = new Entry(entryId, base.last(), won.voters(), changes);
        if (keeper.tail().last().equals(base.last())) {
            keeper.take(start);
        } else {
            keeper.install(base, start, recent);
        }
        leaderRole.start(start);
    }

    /**
     * Abandons the current step and records what it was waiting for. The election is retried after a random backoff.
     */
    void giveUp() {
        quorumState.duty().lacks().ifPresent(quorumState::waitFor);
        leaderTracker.onFailure(quorumState.nowMs());
        quorumState.follow();
    }
}
