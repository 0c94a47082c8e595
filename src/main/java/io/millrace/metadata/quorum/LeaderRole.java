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
import java.util.function.LongSupplier;

/**
 * The leader role. The leader appends all entries of its term, each after the previous one is committed, and sends
 * heartbeats. It steps down if a majority stops responding (check-quorum), or if it cannot write its log or is much
 * slower at that than its followers. Owned by the {@link QuorumNode}.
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
    private final ProposerQueue proposers = new ProposerQueue();
    private final SlowLeaderCheck slowLeaderCheck = new SlowLeaderCheck();
    private final LongSupplier clockMs;
    private long heartbeat;
    private long heartbeatAtMs;

    LeaderRole(
            int nodeId,
            QuorumLog quorumLog,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            SnapshotSender snapshotSender,
            LongSupplier clockMs) {
        this.nodeId = nodeId;
        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.snapshotSender = snapshotSender;
        this.clockMs = clockMs;
        this.checkQuorum = new CheckQuorum(nodeId);
    }

    /** Replicates the first entry of a term, which is already in the local log, to a majority. */
    void start(Entry start) {
        ReplicationRound replicationRound = new ReplicationRound(start, nodeId, heartbeat);
        quorumState.transitionTo(new StartingTerm(replicationRound));
        peers.broadcast(new AppendRequest(start));
        maybeCommit(replicationRound);
    }

    /** Resends the first entry of the term until it is committed, and from then on runs check-quorum. */
    void tick() {
        if (!quorumState.isLeader()) {
            quorumState
                    .role()
                    .pending()
                    .ifPresent(round -> peers.send(round::awaitsAckFrom, new AppendRequest(round.entry())));
            return;
        }
        Set<Integer> voters = quorumLog.committed().voters();
        if (!voters.contains(nodeId)
                || !checkQuorum.hasQuorum(voters, quorumState.nowMs(), leaderTracker.electionTimeoutMs())) {
            resign("the leader lost contact with a majority of voters %s".formatted(voters));
        } else if (quorumLog.highestTerm() > quorumLog.tail().last().term()) {
            quorumState.becomeFollower(); // a node voted in a higher term and will reject this one
            leaderTracker.skipElectionDelay(quorumState.nowMs());
        }
    }

    /**
     * Appends the next entry and sends a heartbeat, if they are due. Called after every event, so that a backlog of
     * messages, which delays the ticks, does not delay the heartbeats.
     */
    void advance() throws IOException {
        if (quorumState.isLeader() && quorumState.role().pending().isEmpty()) {
            if (slowLeaderCheck.isSlowAt(quorumLog.tail().last())) {
                resign(
                        "this broker resigned as quorum leader, because writing its metadata log took %s ms, much longer than on the other brokers"
                                .formatted(slowLeaderCheck.lastWriteMs()));
                return;
            }
            Optional<Entry> next = proposers.poll(clockMs.getAsLong());
            if (next.isPresent()) {
                append(next.get());
            }
        }
        if (quorumState.isLeader() && clockMs.getAsLong() - heartbeatAtMs >= HEARTBEAT_INTERVAL_MS) {
            heartbeat();
        }
    }

    private void append(Entry entry) throws IOException {
        peers.broadcast(new AppendRequest(entry));
        long startMs = clockMs.getAsLong();
        quorumLog.appendEntry(entry);
        slowLeaderCheck.onWrite(entry, startMs, clockMs.getAsLong());
        ReplicationRound replicationRound = new ReplicationRound(entry, nodeId, heartbeat);
        quorumState.transitionTo(new Leader(Optional.of(replicationRound)));
        maybeCommit(replicationRound);
    }

    /** Broadcasts a heartbeat with the commit position. */
    void heartbeat() {
        heartbeat++;
        heartbeatAtMs = clockMs.getAsLong();
        peers.broadcast(new Heartbeat(
                quorumLog.tail().last().term(), heartbeat, quorumLog.committed().last()));
        sendConfirmedSnapshots();
    }

    /** Handles a heartbeat response. */
    void onHeartbeatResponse(int from, HeartbeatResponse response) {
        acknowledge(from, response.last());
        if (quorumState.isLeader() && response.term() == quorumLog.tail().last().term()) {
            checkQuorum.onHeartbeatResponse(from, response.number(), quorumState.nowMs());
            sendConfirmedSnapshots();
            quorumState.role().pending().ifPresent(round -> {
                if (round.tryResend(from, response.number(), heartbeat)) {
                    peers.send(from, new AppendRequest(round.entry()));
                }
            });
        }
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

    /** Queues a proposed entry. If it is outdated, responds with the commit position. */
    void onPropose(int from, Propose propose) {
        proposers.add(propose.entry(), clockMs.getAsLong());
        if (from != nodeId && !propose.entry().follows(quorumLog.committed().last())) {
            peers.send(from, new CommitNotice(quorumLog.committed().last(), quorumLog.term()));
        }
    }

    /** Handles an append response. */
    void onAppendResponse(int from, AppendResponse appended, long receivedAtMs) {
        slowLeaderCheck.onAppendResponse(from, appended.last(), receivedAtMs);
        acknowledge(from, appended.last());
    }

    private void acknowledge(int from, EntryId last) {
        quorumState.role().pending().ifPresent(replicationRound -> {
            replicationRound.onAppendResponse(from, last);
            maybeCommit(replicationRound);
        });
    }

    private void maybeCommit(ReplicationRound replicationRound) {
        if (!replicationRound.hasMajority()) {
            return;
        }
        quorumLog.onMajority(replicationRound.entry().id());
        proposers.onCommit(replicationRound.entry().id(), clockMs.getAsLong());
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
