package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.Append;
import io.millrace.metadata.quorum.Message.Appended;
import io.millrace.metadata.quorum.Message.Ask;
import io.millrace.metadata.quorum.Message.Beat;
import io.millrace.metadata.quorum.Message.Effective;
import io.millrace.metadata.quorum.Message.Follows;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Message.Resigned;
import io.millrace.metadata.quorum.Message.Vouched;
import io.millrace.metadata.quorum.QuorumRole.Following;
import io.millrace.metadata.quorum.QuorumRole.Leading;
import io.millrace.metadata.quorum.QuorumRole.Starting;
import java.io.IOException;
import java.util.Optional;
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
    private static final long BEAT_MS = 300;

    private final int nodeId;
    private final QuorumLog keeper;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final CheckQuorum checkQuorum;
    private long beat;
    private long beatAtMs;

    LeaderRole(int nodeId, QuorumLog keeper, Peers peers, QuorumState quorumState, LeaderTracker leaderTracker) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.checkQuorum = new CheckQuorum(nodeId);
    }

    /** Replicates the first entry of a term, which is already in the local log, to a majority. */
    void start(Entry start) {
        ReplicationRound replicationRound = new ReplicationRound(start, nodeId);
        quorumState.become(new Starting(replicationRound));
        peers.tellOthers(new Append(start, true));
        count(replicationRound);
    }

    /** Resends the in-flight entry, runs check-quorum, and either steps down or sends a heartbeat if one is due. */
    void tick() {
        quorumState
                .duty()
                .pending()
                .ifPresent(replicationRound ->
                        peers.tell(replicationRound::lacks, new Append(replicationRound.entry(), true)));
        if (!quorumState.isLeading()) {
            return;
        }
        Set<Integer> voters = keeper.effective().voters();
        if (!voters.contains(nodeId) || !checkQuorum.isFollowedBy(voters, quorumState.nowMs())) {
            resign("the leader lost contact with a majority of voters %s".formatted(voters));
        } else if (keeper.highestTerm() > keeper.tail().last().term()) {
            quorumState.follow(); // a node voted in a higher term and will reject this one
            leaderTracker.skipTurn(quorumState.nowMs());
        } else if (quorumState.nowMs() - beatAtMs >= BEAT_MS) {
            beat();
        }
    }

    /** Broadcasts a heartbeat with the commit position. */
    void beat() {
        beat++;
        beatAtMs = quorumState.nowMs();
        peers.tellOthers(
                new Beat(keeper.tail().last().term(), beat, keeper.effective().last()));
        vouch();
    }

    /** Handles a heartbeat response. */
    void onFollows(int from, Follows follows) {
        if (quorumState.isLeading() && follows.term() == keeper.tail().last().term()) {
            checkQuorum.onFollows(from, follows.number(), quorumState.nowMs());
            vouch();
        }
        onAppended(from, new Appended(follows.last()));
    }

    /** Handles a snapshot request from a node with an empty log. */
    void onAsk(int from, Ask ask) {
        if (quorumState.isLeading() && checkQuorum.isNew(from, ask.nonce(), beat + 1)) {
            beat();
        }
    }

    private void vouch() {
        checkQuorum
                .take(keeper.effective().voters())
                .forEach((node, nonce) -> peers.tell(node, new Vouched(nonce, keeper.history())));
    }

    /**
     * Appends a proposed entry if it follows the last one and no entry is in flight. Otherwise responds with the commit
     * position.
     */
    void onPropose(int from, Propose propose) throws IOException {
        Entry entry = propose.entry();
        boolean isNext = keeper.tail().last().equals(entry.base()) && !entry.startsTerm();
        if (isNext && quorumState.duty().pending().isEmpty()) {
            peers.tellOthers(new Append(entry, true));
            keeper.take(entry);
            ReplicationRound replicationRound = new ReplicationRound(entry, nodeId);
            quorumState.become(new Leading(Optional.of(replicationRound)));
            count(replicationRound);
        } else if (from != nodeId) {
            peers.tell(from, new Effective(keeper.effective().last(), keeper.term(), true));
        }
    }

    /** Handles an append response. */
    void onAppended(int from, Appended appended) {
        quorumState.duty().pending().ifPresent(replicationRound -> {
            replicationRound.onAppended(from, appended.last());
            count(replicationRound);
        });
    }

    private void count(ReplicationRound replicationRound) {
        if (!replicationRound.isDone()) {
            return;
        }
        keeper.onMajority(replicationRound.entry().stamp());
        if (quorumState.duty() instanceof Starting) {
            checkQuorum.begin(replicationRound.entry().votersAfter(), quorumState.nowMs());
        }
        quorumState.become(new Leading(Optional.empty()));
        quorumState.waitFor("");
        beat();
    }

    /** Steps down as leader or candidate, and backs off so that another node can be elected. */
    void resign(String why) {
        if (!(quorumState.duty() instanceof Following)) {
            quorumState.follow();
            quorumState.waitFor(why);
            peers.tellOthers(new Resigned(keeper.highestTerm()));
            leaderTracker.onOwnResignation(quorumState.nowMs());
        }
    }
}
