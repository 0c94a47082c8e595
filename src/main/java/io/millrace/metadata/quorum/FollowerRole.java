package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.BootstrapRequest;
import io.millrace.metadata.quorum.Message.BootstrapResponse;
import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.Heartbeat;
import io.millrace.metadata.quorum.Message.HeartbeatResponse;
import io.millrace.metadata.quorum.Message.Rejected;
import io.millrace.metadata.quorum.Message.Snapshot;
import java.io.IOException;
import java.util.Optional;

/**
 * The follower side of log replication: appends the entries it receives, and fetches those that it has missed, or
 * a snapshot if they are no longer available. Owned by the {@link QuorumNode}.
 */
final class FollowerRole {
    private static final int NO_NODE = -1;

    private final QuorumLog quorumLog;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final SnapshotReceiver snapshotReceiver;

    /** Identifies the snapshots that this process requested. */
    private final long nonce;
    /** The target of the last unanswered fetch, which may be unreachable from this node. */
    private int fetchTarget = NO_NODE;

    private long fetchSentAtMs = Long.MIN_VALUE;
    /** The commit position last reported by the leader. */
    private EntryId leaderCommit = EntryId.NONE;

    FollowerRole(
            QuorumLog quorumLog,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            SnapshotReceiver snapshotReceiver,
            long nonce) {

        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;

        this.snapshotReceiver = snapshotReceiver;
        this.nonce = nonce;
    }

    /** Returns whether this node has caught up with the leader's commit position. */
    boolean isCaughtUp() {
        return !quorumLog.committed().isEmpty()
                && !leaderCommit.isAfter(quorumLog.committed().last());
    }

    /** Handles a request to append an entry. */
    void onAppend(int from, AppendRequest append) throws IOException {
        EntryId entryId = append.entry().id();
        if (entryId.term() >= quorumLog.term()) {
            recordLeaderContact(from, entryId.term());
        }
        Optional<Message> response = quorumLog.handleAppendRequest(append);
        if (response.isPresent()) {
            peers.send(from, response.get());
        } else {
            fetchMissing(from, entryId.term());
        }
    }

    /**
     * Handles a leader's heartbeat. A node with an empty log does not count toward the quorum, so it does not respond.
     */
    void onHeartbeat(int from, Heartbeat heartbeat) {
        if (heartbeat.term() < quorumLog.term()) {
            peers.send(from, new Rejected(quorumLog.term()));
            return;
        }
        recordLeaderContact(from, heartbeat.term());
        leaderCommit = heartbeat.committed();
        onCommitNotice(from, new CommitNotice(heartbeat.committed(), heartbeat.term()));
        if (!quorumLog.tail().isEmpty()) {
            peers.send(
                    from,
                    new HeartbeatResponse(
                            heartbeat.term(),
                            heartbeat.number(),
                            quorumLog.tail().last()));
        }
    }

    private void recordLeaderContact(int from, long term) {
        if (!quorumState.isFollower()) {
            quorumState.becomeFollower();
        }
        leaderTracker.recordLeaderContact(from, term, quorumState.nowMs());
        quorumState.setWaitReason(""); // Whatever blocked the election no longer applies.
        quorumLog.observeTerm(term);
    }

    /** Handles another node's commit position. */
    void onCommitNotice(int from, CommitNotice notice) {
        EntryId last = notice.last();
        quorumLog.observeTerm(notice.term());
        quorumLog.onMajority(last);
        if (quorumLog.isMissing(last)) {
            fetchMissing(from, last.term());
        }
    }

    /** Requests what this log lacks, at most once per tick because the response can be large. */
    private void fetchMissing(int from, long term) {
        if (fetchSentAtMs == quorumState.nowMs() || snapshotReceiver.isReceiving()) {
            return;
        }
        fetchSentAtMs = quorumState.nowMs();
        EntryId last = quorumLog.tail().last();
        if (!quorumLog.acceptsSnapshotFrom(term)) {
            peers.send(from, new BootstrapRequest(nonce));
        } else if (fetchTarget == from) {
            fetchTarget = NO_NODE;
            peers.randomPeer().ifPresent(peer -> peers.fetch(peer, last));
        } else {
            fetchTarget = from;
            peers.fetch(from, last);
        }
    }

    /** Handles entries that this node has fetched. */
    void onEntries(int from, Entries response) throws IOException {
        if (quorumLog.appendFetched(response)) {
            onFetched(from);
        }
    }

    /** Handles a snapshot from another node. */
    void onSnapshot(int from, Snapshot snapshot) throws IOException {
        if (quorumLog.acceptsSnapshotFrom(snapshot.logState().last().term())) {
            install(from, snapshot);
        }
    }

    /** Handles a snapshot from a leader that confirmed its leadership after receiving the request. */
    void onBootstrapResponse(int from, BootstrapResponse response) throws IOException {
        if (response.nonce() == nonce) {
            install(from, response.snapshot());
        }
    }

    private void install(int from, Snapshot snapshot) throws IOException {
        if (quorumLog.installSnapshot(snapshot)) {
            onFetched(from);
        }
    }

    private void onFetched(int from) {
        if (quorumState.isLeader() || quorumState.role().pending().isPresent()) {
            // The log now ends in another leader's term, to which this node must not append.
            quorumState.becomeFollower();
        }
        fetchTarget = NO_NODE;
        peers.send(from, new AppendResponse(quorumLog.tail().last()));
    }
}
