package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.PreVoteRequest;
import io.millrace.metadata.quorum.Message.PreVoteResponse;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.VoteRequest;
import io.millrace.metadata.quorum.Message.VoteResponse;
import io.millrace.metadata.quorum.QuorumRole.Candidate;
import io.millrace.metadata.quorum.QuorumRole.FetchingSnapshot;
import io.millrace.metadata.quorum.QuorumRole.Prospective;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The candidate role. The node runs a pre-vote, requests votes, fetches the most up-to-date log among its voters, and
 * appends the first entry of its term to that log. Owned by the {@link QuorumNode}.
 *
 * <pre>
 *   Prospective ──pre-vote won──► Candidate ──vote won──► (FetchingSnapshot) ──► StartingTerm ──► {@link LeaderRole}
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
    private final QuorumLog quorumLog;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final LeaderRole leaderRole;
    private final SnapshotReceiver snapshotReceiver;
    private long sequence;

    /** @param initialVoters decides which nodes with empty logs may bootstrap a cluster */
    CandidateRole(
            int nodeId,
            InitialVoters initialVoters,
            QuorumLog quorumLog,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            LeaderRole leaderRole,
            SnapshotReceiver snapshotReceiver,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.initialVoters = initialVoters;
        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.leaderRole = leaderRole;
        this.snapshotReceiver = snapshotReceiver;
        this.sequence = random.nextLong();
    }

    /**
     * Called when this node has no leader. Starts a pre-vote if its election delay has elapsed and enough voters are
     * alive.
     */
    void runForElection() throws IOException {
        MetadataLogState tail = quorumLog.tail();
        Set<Integer> voters = tail.isEmpty() ? peers.alive() : tail.voters();
        int rank = peers.oldestFirst().stream()
                .filter(node -> voters.contains(node) && !leaderTracker.hasResigned(node))
                .toList()
                .indexOf(nodeId);
        if (rank < 0) {
            quorumState.setWaitReason("voters %s have not elected a leader yet".formatted(voters));
            leaderTracker.resetElectionTimer();
        } else if (!Majority.isReached(voters, peers.alive())
                && quorumLog.voteResponse(NO_TERM).changed()) {
            quorumState.setWaitReason(Majority.describeMissing(voters, peers.alive()));
            leaderTracker.resetElectionTimer();
        } else if (leaderTracker.tryStartElection(rank, quorumState.nowMs())) {
            startPreVote();
        }
    }

    private void startPreVote() throws IOException {
        String missing = quorumLog.tail().isEmpty() ? initialVoters.describeMissing(peers.alive()) : "";
        if (!missing.isEmpty()) {
            quorumState.setWaitReason(missing);
            return;
        }
        VoteTally tally = new VoteTally(NO_TERM, initialVoters);
        tally.onVoteResponse(nodeId, quorumLog.voteResponse(NO_TERM));
        quorumState.transitionTo(new Prospective(tally));
        peers.broadcast(new PreVoteRequest());
        countPreVotes(tally);
    }

    /** Sends the pre-vote request to a node that was not yet listening when it was broadcast. */
    void sendPreVoteRequest(int node) {
        if (quorumState.role() instanceof Prospective) {
            peers.send(node, new PreVoteRequest());
        }
    }

    /** Yields to a concurrent candidate that comes earlier in the member order, to avoid a split vote. */
    void yieldTo(int otherCandidate) {
        List<Integer> inOrder = peers.oldestFirst();
        if (inOrder.contains(otherCandidate) && inOrder.indexOf(otherCandidate) < inOrder.indexOf(nodeId)) {
            leaderTracker.resetElectionTimer();
            if (quorumState.role() instanceof Prospective) {
                quorumState.becomeFollower();
            }
        }
    }

    /** Returns the pre-vote response of a node that has no other leader. */
    PreVoteResponse preVote() {
        return new PreVoteResponse(quorumLog.highestTerm(), quorumLog.voteResponse(NO_TERM));
    }

    /** Handles a pre-vote response. */
    void onPreVoteResponse(int from, PreVoteResponse response) throws IOException {
        quorumLog.observeTerm(response.term());
        if (quorumState.role() instanceof Prospective prospective) {
            prospective.tally().onVoteResponse(from, response.logStatus());
            countPreVotes(prospective.tally());
        }
    }

    private void countPreVotes(VoteTally tally) throws IOException {
        if (tally.result() instanceof VoteTally.Won won) {
            boolean bootstrapping = won.base().equals(EntryId.NONE);
            if (quorumLog.tail().isEmpty() == bootstrapping) {
                requestVotes();
            }
        }
    }

    private void requestVotes() throws IOException {
        long term = quorumLog.highestTerm() + 1;
        quorumLog.voteForSelf(term);
        VoteTally voteTally = new VoteTally(term, initialVoters);
        voteTally.onVoteResponse(nodeId, quorumLog.voteResponse(term));
        quorumState.transitionTo(new Candidate(voteTally));
        peers.broadcast(new VoteRequest(term));
        countVotes(voteTally);
    }

    /** Resends the vote request, in case messages were lost. */
    void resendVoteRequest() {
        if (quorumState.role() instanceof Candidate candidate) {
            peers.broadcast(new VoteRequest(candidate.tally().term()));
        }
    }

    /** Handles a granted vote. */
    void onVoteResponse(int from, VoteResponse vote) throws IOException {
        if (quorumState.role() instanceof Candidate candidate) {
            candidate.tally().onVoteResponse(from, vote);
            countVotes(candidate.tally());
        }
    }

    private void countVotes(VoteTally voteTally) throws IOException {
        if (voteTally.result() instanceof VoteTally.Won won) {
            if (quorumLog.tail().last().equals(won.base())) {
                startTermAfter(voteTally, won, quorumLog.tail(), quorumLog::appendEntry);
            } else {
                quorumState.transitionTo(new FetchingSnapshot(voteTally, won));
                snapshotReceiver.cancel();
                peers.fetch(won.holder(), quorumLog.tail().last());
            }
        }
    }

    /** Starts the term if this snapshot is the base that it was waiting for, and returns whether it was. */
    boolean acceptSnapshot(Snapshot snapshot) throws IOException {
        if (quorumState.role() instanceof FetchingSnapshot fetching
                && snapshot.logState().last().equals(fetching.won().base())) {
            startTermAfter(
                    fetching.tally(),
                    fetching.won(),
                    snapshot.logState(),
                    start -> quorumLog.installSnapshot(snapshot.logState(), start, snapshot.recent()));
            return true;
        }
        return false;
    }

    /** Starts the term if these entries lead to the base that it was waiting for, and returns whether they did. */
    boolean acceptEntries(Entries response) throws IOException {
        if (!(quorumState.role() instanceof FetchingSnapshot fetching)) {
            return false;
        }
        List<Entry> missing = quorumLog.continuationIn(response);
        if (missing.isEmpty()
                || !missing.get(missing.size() - 1).id().equals(fetching.won().base())) {
            return false;
        }
        startTermAfter(
                fetching.tally(),
                fetching.won(),
                quorumLog.tail().withAll(missing),
                start -> quorumLog.appendAtomically(
                        Stream.concat(missing.stream(), Stream.of(start)).toList()));
        return true;
    }

    /** Writes the first entry of a term, atomically with whatever the log lacks before it. */
    private interface FirstEntryWriter {
        void write(Entry start) throws IOException;
    }

    private void startTermAfter(VoteTally voteTally, VoteTally.Won won, MetadataLogState base, FirstEntryWriter writer)
            throws IOException {
        if (voteTally.term() < quorumLog.term()) {
            abandon(); // this node has since voted for another candidate
            return;
        }
        EntryId entryId = new EntryId(voteTally.term(), base.last().version() + 1, nodeId, sequence++);
        Entry start = new Entry(entryId, base.last(), won.voters(), List.of());
        writer.write(start);
        leaderRole.start(start);
    }

    /**
     * Abandons the current step and records what it was waiting for. The election is retried after a random backoff.
     */
    void abandon() {
        quorumState.role().waitReason().ifPresent(quorumState::setWaitReason);
        leaderTracker.onFailure(quorumState.nowMs());
        quorumState.becomeFollower();
    }
}
