package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.BootstrapRequest;
import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Message.Heartbeat;
import io.millrace.metadata.quorum.Message.HeartbeatResponse;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Message.Resigned;
import io.millrace.metadata.quorum.QuorumRole.Follower;
import io.millrace.metadata.quorum.QuorumRole.Leader;
import io.millrace.metadata.quorum.QuorumRole.StartingTerm;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The leader role. The leader appends all entries of its term, each after the previous one is committed, and sends
 * heartbeats. It steps down if a majority stops responding (check-quorum) or if it cannot write its log. Owned by the
 * {@link QuorumNode}.
 *
 * <p>Heartbeats are sent from the thread that writes the log, so a leader with a stalled disk stops sending them and is
 * replaced.
 */
final class LeaderRole {
    private static final long HEARTBEAT_INTERVAL_MS = 300;

    private final int nodeId;
    private final QuorumLog quorumLog;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final SnapshotSender snapshotSender;
    private final CheckQuorum checkQuorum;
    private long heartbeat;
    private long heartbeatAtMs;

    LeaderRole(
            int nodeId,
            QuorumLog quorumLog,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            SnapshotSender snapshotSender) {
        this.nodeId = nodeId;
        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.snapshotSender = snapshotSender;
        this.checkQuorum = new CheckQuorum(nodeId);
    }

    /** Replicates the first entry of a term, which is already in the local log, to a majority. */
    void start(Entry start) {
        ReplicationRound replicationRound = new ReplicationRound(start, nodeId);
        quorumState.transitionTo(new StartingTerm(replicationRound));
        peers.broadcast(new AppendRequest(start));
        maybeCommit(replicationRound);
    }

    /** Resends the in-flight entry, runs check-quorum, and either steps down or sends a heartbeat if one is due. */
    void tick() {
        quorumState
                .role()
                .pending()
                .ifPresent(replicationRound ->
                        peers.send(replicationRound::awaitsAckFrom, new AppendRequest(replicationRound.entry())));
        if (!quorumState.isLeader()) {
            return;
        }
        Set<Integer> voters = quorumLog.committed().voters();
        if (!voters.contains(nodeId)
                || !checkQuorum.hasQuorum(voters, quorumState.nowMs(), leaderTracker.electionTimeoutMs())) {
            resign("the leader lost contact with a majority of voters %s".formatted(voters));
        } else if (quorumLog.highestTerm() > quorumLog.tail().last().term()) {
            quorumState.becomeFollower(); // a node voted in a higher term and will reject this one
            leaderTracker.skipElectionDelay(quorumState.nowMs());
        } else if (quorumState.nowMs() - heartbeatAtMs >= HEARTBEAT_INTERVAL_MS) {
            heartbeat();
        }
    }

    /** Broadcasts a heartbeat with the commit position. */
    void heartbeat() {
        heartbeat++;
        heartbeatAtMs = quorumState.nowMs();
        peers.broadcast(new Heartbeat(
                quorumLog.tail().last().term(), heartbeat, quorumLog.committed().last()));
        sendConfirmedSnapshots();
    }

    /** Handles a heartbeat response. */
    void onHeartbeatResponse(int from, HeartbeatResponse response) {
        if (quorumState.isLeader() && response.term() == quorumLog.tail().last().term()) {
            checkQuorum.onHeartbeatResponse(from, response.number(), quorumState.nowMs());
            sendConfirmedSnapshots();
        }
        onAppendResponse(from, new AppendResponse(response.last()));
    }

    /** Handles a snapshot request from a node with an empty log. */
    void onBootstrapRequest(int from, BootstrapRequest request) {
        if (quorumState.isLeader() && checkQuorum.addRequest(from, request.nonce(), heartbeat + 1)) {
            heartbeat();
        }
    }

    private void sendConfirmedSnapshots() {
        checkQuorum
                .takeConfirmed(quorumLog.committed().voters())
                .forEach((node, nonce) -> snapshotSender.send(node, OptionalLong.of(nonce)));
    }

    /**
     * Appends a proposed entry if it follows the last one and no entry is in flight. Otherwise responds with the commit
     * position.
     */
    void onPropose(int from, Propose propose) throws IOException {
        Entry entry = propose.entry();
        boolean isNext = quorumLog.tail().last().equals(entry.base()) && !entry.startsTerm();
        if (isNext && quorumState.role().pending().isEmpty()) {
            peers.broadcast(new AppendRequest(entry));
            quorumLog.appendEntry(entry);
            ReplicationRound replicationRound = new ReplicationRound(entry, nodeId);
            quorumState.transitionTo(new Leader(Optional.of(replicationRound)));
            maybeCommit(replicationRound);
        } else if (from != nodeId) {
            peers.send(from, new CommitNotice(quorumLog.committed().last(), quorumLog.term()));
        }
    }

    /** Handles an append response. */
    void onAppendResponse(int from, AppendResponse appended) {
        quorumState.role().pending().ifPresent(replicationRound -> {
            replicationRound.onAppendResponse(from, appended.last());
            maybeCommit(replicationRound);
        });
    }

    private void maybeCommit(ReplicationRound replicationRound) {
        if (!replicationRound.hasMajority()) {
            return;
        }
        quorumLog.onMajority(replicationRound.entry().id());
        if (quorumState.role() instanceof StartingTerm) {
            checkQuorum.startTerm(replicationRound.entry().votersAfter(), quorumState.nowMs());
        }
        quorumState.transitionTo(new Leader(Optional.empty()));
        quorumState.setWaitReason("");
        heartbeat();
    }

    /** Steps down as leader or candidate, and backs off so that another node can be elected. */
    void resign(String why) {
        if (!(quorumState.role() instanceof Follower)) {
            quorumState.becomeFollower();
            quorumState.setWaitReason(why);
            peers.broadcast(new Resigned(quorumLog.highestTerm()));
            leaderTracker.onOwnResignation(quorumState.nowMs());
        }
    }
}
