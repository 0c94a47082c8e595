package io.millrace.cluster.quorum;

import io.millrace.cluster.quorum.Duty.Following;
import io.millrace.cluster.quorum.Duty.Leading;
import io.millrace.cluster.quorum.Duty.Starting;
import io.millrace.cluster.quorum.Message.Append;
import io.millrace.cluster.quorum.Message.Appended;
import io.millrace.cluster.quorum.Message.Ask;
import io.millrace.cluster.quorum.Message.Beat;
import io.millrace.cluster.quorum.Message.Effective;
import io.millrace.cluster.quorum.Message.Follows;
import io.millrace.cluster.quorum.Message.Propose;
import io.millrace.cluster.quorum.Message.Resigned;
import io.millrace.cluster.quorum.Message.Vouched;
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
final class Leadership {
    private static final long BEAT_MS = 300;

    private final int nodeId;
    private final JournalKeeper keeper;
    private final Peers peers;
    private final Agenda agenda;
    private final Hearing hearing;
    private final Vouching vouching;
    private long beat;
    private long beatAtMs;

    Leadership(int nodeId, JournalKeeper keeper, Peers peers, Agenda agenda, Hearing hearing) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.agenda = agenda;
        this.hearing = hearing;
        this.vouching = new Vouching(nodeId);
    }

    /** Replicates the first entry of a term, which is already in the local log, to a majority. */
    void start(Entry start) {
        Round round = new Round(start, nodeId);
        agenda.become(new Starting(round));
        peers.tellOthers(new Append(start, true));
        count(round);
    }

    /** Resends the in-flight entry, runs check-quorum, and either steps down or sends a heartbeat if one is due. */
    void tick() {
        agenda.duty().pending().ifPresent(round -> peers.tell(round::lacks, new Append(round.entry(), true)));
        if (!agenda.isLeading()) {
            return;
        }
        Set<Integer> voters = keeper.effective().voters();
        if (!voters.contains(nodeId) || !vouching.isFollowedBy(voters, agenda.nowMs())) {
            resign("the leader lost contact with a majority of voters %s".formatted(voters));
        } else if (keeper.highestTerm() > keeper.tail().last().term()) {
            agenda.follow(); // a node voted in a higher term and will reject this one
            hearing.skipTurn(agenda.nowMs());
        } else if (agenda.nowMs() - beatAtMs >= BEAT_MS) {
            beat();
        }
    }

    /** Broadcasts a heartbeat with the commit position. */
    void beat() {
        beat++;
        beatAtMs = agenda.nowMs();
        peers.tellOthers(
                new Beat(keeper.tail().last().term(), beat, keeper.effective().last()));
        vouch();
    }

    /** Handles a heartbeat response. */
    void onFollows(int from, Follows follows) {
        if (agenda.isLeading() && follows.term() == keeper.tail().last().term()) {
            vouching.onFollows(from, follows.number(), agenda.nowMs());
            vouch();
        }
        onAppended(from, new Appended(follows.last()));
    }

    /** Handles a snapshot request from a node with an empty log. */
    void onAsk(int from, Ask ask) {
        if (agenda.isLeading() && vouching.isNew(from, ask.nonce(), beat + 1)) {
            beat();
        }
    }

    private void vouch() {
        vouching.take(keeper.effective().voters())
                .forEach((node, nonce) -> peers.tell(node, new Vouched(nonce, keeper.history())));
    }

    /**
     * Appends a proposed entry if it follows the last one and no entry is in flight. Otherwise responds with the commit
     * position.
     */
    void onPropose(int from, Propose propose) throws IOException {
        Entry entry = propose.entry();
        boolean isNext = keeper.tail().last().equals(entry.base()) && !entry.startsTerm();
        if (isNext && agenda.duty().pending().isEmpty()) {
            peers.tellOthers(new Append(entry, true));
            keeper.take(entry);
            Round round = new Round(entry, nodeId);
            agenda.become(new Leading(Optional.of(round)));
            count(round);
        } else if (from != nodeId) {
            peers.tell(from, new Effective(keeper.effective().last(), keeper.term(), true));
        }
    }

    /** Handles an append response. */
    void onAppended(int from, Appended appended) {
        agenda.duty().pending().ifPresent(round -> {
            round.onAppended(from, appended.last());
            count(round);
        });
    }

    private void count(Round round) {
        if (!round.isDone()) {
            return;
        }
        keeper.onMajority(round.entry().stamp());
        if (agenda.duty() instanceof Starting) {
            vouching.begin(round.entry().votersAfter(), agenda.nowMs());
        }
        agenda.become(new Leading(Optional.empty()));
        agenda.waitFor("");
        beat();
    }

    /** Steps down as leader or candidate, and backs off so that another node can be elected. */
    void resign(String why) {
        if (!(agenda.duty() instanceof Following)) {
            agenda.follow();
            agenda.waitFor(why);
            peers.tellOthers(new Resigned(keeper.highestTerm()));
            hearing.onOwnResignation(agenda.nowMs());
        }
    }
}
