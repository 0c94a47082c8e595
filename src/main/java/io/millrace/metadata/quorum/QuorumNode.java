package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.BootstrapRequest;
import io.millrace.metadata.quorum.Message.BootstrapResponse;
import io.millrace.metadata.quorum.Message.CatchUp;
import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.FetchEntries;
import io.millrace.metadata.quorum.Message.FetchSnapshot;
import io.millrace.metadata.quorum.Message.FetchSnapshotChunk;
import io.millrace.metadata.quorum.Message.Heartbeat;
import io.millrace.metadata.quorum.Message.HeartbeatResponse;
import io.millrace.metadata.quorum.Message.PreVoteRequest;
import io.millrace.metadata.quorum.Message.PreVoteResponse;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Message.Rejected;
import io.millrace.metadata.quorum.Message.Resigned;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.SnapshotChunk;
import io.millrace.metadata.quorum.Message.VoteRequest;
import io.millrace.metadata.quorum.Message.VoteResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One member of the metadata quorum: a state machine that is driven by messages and ticks and does no I/O itself. Owned
 * by one context. The package documentation describes the protocol.
 *
 * <p>This class is a facade that dispatches to its components. {@link QuorumLog} guards the log, {@link FollowerRole}
 * replicates as a follower, {@link LeaderTracker} tracks the leader, {@link CandidateRole} and {@link LeaderRole} implement the
 * candidate and leader roles, {@link Proposals} drives this node's proposals, and {@link QuorumState} holds the current
 * role.
 */
public final class QuorumNode {
    private final QuorumLog quorumLog;

    private final Peers peers;
    private final QuorumState quorumState = new QuorumState();
    private final LeaderTracker leaderTracker;
    private final LeaderRole leaderRole;
    private final CandidateRole candidateRole;
    private final FollowerRole followerRole;

    private final Proposals proposals;
    private final SnapshotSender snapshotSender;
    private final SnapshotReceiver snapshotReceiver;
    private boolean started;

    /** The node's environment. Responses arrive later, through the node's methods. */
    public interface Environment {
        /** Sends one message to several nodes. It can be large, so it should be encoded only once. */
        void send(List<Integer> nodeIds, Message message);

        /** Returns the time on the monotonic clock of the ticks. */
        long nowMs();

        /** Called when the committed state advances. */
        void onCommit(ClusterState state);
    }

    /**
     * Creates a node on an open metadata log.
     *
     * @param initialVoters decides which nodes with empty logs may bootstrap a cluster
     */
    public QuorumNode(
            int nodeId,
            InitialVoters initialVoters,
            MetadataLog metadataLog,
            Environment environment,
            RandomGenerator random) {

        this.peers = new Peers(nodeId, environment, random);
        this.quorumLog = new QuorumLog(metadataLog, committed -> environment.onCommit(committed.state()));
        this.leaderTracker = new LeaderTracker(random);
        this.snapshotSender = new SnapshotSender(quorumLog, peers, quorumState, random.nextLong());
        this.snapshotReceiver = new SnapshotReceiver(quorumLog, peers, quorumState);
        this.leaderRole = new LeaderRole(
                nodeId, quorumLog, peers, quorumState, leaderTracker, snapshotSender, environment::nowMs);
        this.candidateRole = new CandidateRole(
                nodeId,
                initialVoters,
                quorumLog,
                peers,
                quorumState,
                leaderTracker,
                leaderRole,
                snapshotReceiver,
                random);
        this.proposals = new Proposals(nodeId, quorumLog, peers, quorumState, leaderTracker, leaderRole, random);

        this.followerRole =
                new FollowerRole(quorumLog, peers, quorumState, leaderTracker, snapshotReceiver, random.nextLong());
    }

    /** Returns the commit position known to this node. */
    public EntryId committed() {
        return quorumLog.committed().last();
    }

    /** Returns the cluster ID in this node's log; empty if there is none. */
    public String clusterId() {
        return quorumLog.tail().state().image().clusterId();
    }

    /** Returns whether this node is the quorum leader. */
    public boolean isLeader() {
        return quorumState.isLeader();
    }

    /** Returns why this node cannot read or change the metadata, as a sentence fragment; empty if it can. */
    public String waitReason() {

        if (quorumState.isLeader()) {
            return "";
        }
        if (leaderTracker.hasLeader(quorumState.nowMs())) {
            return followerRole.isCaughtUp()
                    ? ""
                    : "this broker has not caught up with the metadata log of leader %s"
                            .formatted(leaderTracker.leader());
        }
        return quorumState.waitReason().isEmpty() ? "the metadata quorum has no leader" : quorumState.waitReason();
    }

    /** Returns the highest term that this node knows of. */
    public long highestTerm() {
        return quorumLog.highestTerm();
    }

    /** Replaces the default election timeout. */
    public void setElectionTimeoutMs(long timeoutMs) {
        leaderTracker.setElectionTimeoutMs(timeoutMs);
    }

    /** Multiplies the election timeouts, for machines that are too slow for the normal ones. Nodes may differ in it. */
    public void setTimeoutFactor(int factor) {
        leaderTracker.setTimeoutFactor(factor);
        quorumState.setTimeoutFactor(factor);
    }

    /** Updates the live members, which are given oldest first. */
    public void onMembers(List<Integer> inOrder) throws IOException {
        if (peers.updateMembers(inOrder)) {
            leaderTracker.onNewMember();
        }
        leaderTracker.onMembers(peers.alive());

        maybeStartElection();
        advance();
    }

    /** Submits a proposal, replacing any pending one. */
    public void propose(Proposal proposal) throws IOException {
        proposals.submit(proposal);
        advance();
    }

    /** Stops waiting for the pending proposal, because no more messages will arrive. */
    public void abandon(String why) {
        proposals.abandon(why);
    }

    /** Advances the clock: resends messages that may have been lost, and times out stalled steps. */
    public void tick(long now) throws IOException {
        started = true;
        quorumState.advanceClock(now);
        proposals.expire(waitReason());
        leaderRole.tick();
        snapshotSender.tick();
        snapshotReceiver.tick();
        candidateRole.resendVoteRequest();
        if (quorumState.isOverdue()) {
            candidateRole.abandon();
        }
        maybeStartElection();
        if (!quorumState.isLeader() && !leaderTracker.hasLeader(now)) {
            peers.maybeAnnounceCommit(commitNotice(), now);
        }
        advance();
    }

    /** Runs for election if there is no leader. */
    private void maybeStartElection() throws IOException {
        if (started && quorumState.isFollower() && !leaderTracker.hasLeader(quorumState.nowMs())) {
            candidateRole.runForElection();
        }
    }

    private CommitNotice commitNotice() {
        return new CommitNotice(committed(), quorumLog.term());
    }

    /**
     * Steps down because this node is stopping or cannot write its log. A leader that cannot write would block all
     * commits.
     */
    public void resign(String why) {
        leaderRole.resign(why);
    }

    /**
     * Handles a message from another node.
     *
     * @param receivedAtMs when the message arrived, which may have been during a write to the log
     */
    public void onMessage(int from, Message message, long receivedAtMs) throws IOException {
        if (!started) {
            return; // no tick has set the clock yet
        }
        if (peers.onMessageFrom(from)) {
            leaderTracker.onNewMember();
            candidateRole.sendPreVoteRequest(from);
        }
        switch (message) {
            case AppendRequest append -> followerRole.onAppend(from, append);
            case Heartbeat heartbeat -> followerRole.onHeartbeat(from, heartbeat);
            case CommitNotice notice -> followerRole.onCommitNotice(from, notice);
            case VoteRequest request -> onVoteRequest(from, request);
            case PreVoteRequest _ -> onPreVoteRequest(from);
            case CatchUp catchUp -> onCatchUp(from, catchUp);
            case Propose propose -> proposals.onPropose(from, propose, commitNotice());
            case Resigned resigned -> {
                leaderTracker.onResigned(from, resigned.term());
                maybeStartElection();
            }
            case AppendResponse appended -> leaderRole.onAppendResponse(from, appended, receivedAtMs);
            case HeartbeatResponse response -> leaderRole.onHeartbeatResponse(from, response);
            case BootstrapRequest request -> leaderRole.onBootstrapRequest(from, request);
            case PreVoteResponse response -> candidateRole.onPreVoteResponse(from, response);
            case VoteResponse vote -> candidateRole.onVoteResponse(from, vote);
            case Rejected rejected -> onRejected(rejected.votedTerm());
        }
        advance();
    }

    /** Handles a message that brings a lagging node up to date. */
    private void onCatchUp(int from, CatchUp message) throws IOException {
        switch (message) {
            case FetchEntries request -> onFetchEntries(from, request.after());
            case Entries response -> {
                if (!candidateRole.acceptEntries(response)) {
                    followerRole.onEntries(from, response);
                }
            }
            case FetchSnapshot _ -> snapshotSender.send(from, OptionalLong.empty());
            case FetchSnapshotChunk request -> snapshotSender.onFetchChunk(from, request);
            case SnapshotChunk chunk -> {
                Optional<CatchUp> assembled = snapshotReceiver.onChunk(from, chunk);
                if (assembled.isPresent()) {
                    onCatchUp(from, assembled.get());
                }
            }
            case Snapshot snapshot -> onSnapshot(from, snapshot);
            case BootstrapResponse response -> followerRole.onBootstrapResponse(from, response);
        }
    }

    private void onFetchEntries(int from, EntryId after) throws IOException {
        if (!quorumLog.tail().last().isAfter(after)) {
            return;
        }
        List<Entry> entries = quorumLog.entriesAfter(after);
        if (entries.isEmpty()) {
            snapshotSender.send(from, OptionalLong.empty());
        } else {
            peers.send(from, new Entries(entries, committed()));
        }
    }

    private void onRejected(long term) {
        boolean isHigherTerm = term > quorumLog.highestTerm();
        quorumLog.observeTerm(term);
        if (isHigherTerm && quorumState.role().canTimeOut()) {
            candidateRole.abandon();
        }
    }

    private void onVoteRequest(int from, VoteRequest request) throws IOException {
        long before = quorumLog.term();
        Message response = quorumLog.handleVoteRequest(from, request);
        if (quorumLog.term() > before) {
            quorumState.becomeFollower();
            leaderTracker.onVoteGranted(quorumState.nowMs());
        }
        peers.send(from, response);
    }

    private void onPreVoteRequest(int from) {
        if (quorumState.isLeader()) {
            leaderRole.heartbeat();
        } else if (leaderTracker.hasLeaderOtherThan(from, quorumState.nowMs())) {
            peers.send(from, commitNotice());
        } else {
            candidateRole.yieldTo(from);
            peers.send(from, candidateRole.preVote());
        }
    }

    private void onSnapshot(int from, Snapshot snapshot) throws IOException {
        if (!candidateRole.acceptSnapshot(snapshot)) {
            followerRole.onSnapshot(from, snapshot);
        }
    }

    /** Completes the pending proposal if its outcome is known, and otherwise resends it. Then lets a leader proceed. */
    private void advance() throws IOException {
        Optional<Entry> waiting = proposals.next();
        if (waiting.isPresent()) {
            proposals.maybeSend(waiting.get());
        }
        leaderRole.advance();
        proposals.next(); // already committed if this node alone is a majority
    }

    /** Returns the current voter set. */
    public Set<Integer> voters() {
        return quorumLog.tail().voters();
    }
}
