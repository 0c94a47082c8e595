package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.Append;
import io.millrace.metadata.quorum.Message.Appended;
import io.millrace.metadata.quorum.Message.Ask;
import io.millrace.metadata.quorum.Message.Beat;
import io.millrace.metadata.quorum.Message.Effective;
import io.millrace.metadata.quorum.Message.Fetch;
import io.millrace.metadata.quorum.Message.Follows;
import io.millrace.metadata.quorum.Message.History;
import io.millrace.metadata.quorum.Message.Refused;
import io.millrace.metadata.quorum.Message.Vouched;
import java.io.IOException;
import java.util.Optional;

/**
 * The follower side of log replication: appends the entries it receives, and fetches and installs a snapshot when
 * entries are missing. Owned by the {@link QuorumNode}.
 */
final class FollowerRole {
    private static final int NOBODY = -1;

    private final QuorumLog keeper;
    private final Peers peers;
    private final QuorumState quorumState;
    private final LeaderTracker leaderTracker;
    private final Optional<LegacyCpOrdering> earlier;
    /** Identifies the snapshots that this process requested. */
    private final long nonce;
    /** The target of the last unanswered fetch, which may be unreachable from this node. */
    private int asked = NOBODY;

    private long askedAtMs = Long.MIN_VALUE;
    /** The commit position last reported by the leader. */
    private EntryId told = EntryId.NONE;

    FollowerRole(
            QuorumLog keeper,
            Peers peers,
            QuorumState quorumState,
            LeaderTracker leaderTracker,
            Optional<LegacyCpOrdering> earlier,
            long nonce) {
        this.keeper = keeper;
        this.peers = peers;
        this.quorumState = quorumState;
        this.leaderTracker = leaderTracker;
        this.earlier = earlier;
        this.nonce = nonce;
    }

    /** Returns whether this node has caught up with the leader's commit position. */
    boolean isLevel() {
        return !keeper.effective().isBlank() && !told.isAfter(keeper.effective().last());
    }

    /** Handles a request to append an entry. */
    void onAppend(int from, Append append) throws IOException {
        EntryId entryId = append.entry().stamp();
        if (append.elected() && entryId.term() >= keeper.term()) {
            hear(from, entryId.term());
        }
        Optional<Message> answer = keeper.append(append);
        if (answer.isPresent()) {
            peers.tell(from, answer.get());
        } else {
            askFor(from, entryId.term(), append.elected());
        }
    }

    /**
     * Handles a leader's heartbeat. A node with an empty log does not count toward the quorum, so it does not respond.
     */
    void onBeat(int from, Beat beat) {
        if (beat.term() < keeper.term()) {
            peers.tell(from, new Refused(keeper.term()));
            return;
        }
        hear(from, beat.term());
        told = beat.effective();
        onEffective(from, new Effective(beat.effective(), beat.term(), true));
        if (!keeper.tail().isBlank()) {
            peers.tell(
                    from, new Follows(beat.term(), beat.number(), keeper.tail().last()));
        }
    }

    private void hear(int from, long term) {
        if (!quorumState.isFollowing()) {
            quorumState.follow();
        }
        leaderTracker.hear(from, term, quorumState.nowMs());
        quorumState.waitFor(""); // Whatever blocked the election no longer applies.
        keeper.hear(term);
    }

    /** Handles another node's commit position. */
    void onEffective(int from, Effective said) {
        EntryId last = said.last();
        if (said.elected() || !keeper.isOfElections()) {
            keeper.hear(said.term());
            earlier.ifPresent(way -> way.onTerm(said.term()));
        } else if (keeper.isMissing(last)) {
            keeper.hear(last.term()); // the legacy protocol committed without this node; its terms alone are ignored
        } else {
            return;
        }
        keeper.onMajority(last);
        if (keeper.isMissing(last)) {
            askFor(from, last.term(), said.elected());
        }
    }

    /** Requests a snapshot, at most once per tick because snapshots are large. */
    private void askFor(int from, long term, boolean elected) {
        if (askedAtMs == quorumState.nowMs()) {
            return;
        }
        if (keeper.trusts(term)) {
            askedAtMs = quorumState.nowMs();
            if (asked == from) {
                asked = NOBODY;
                peers.tellAnyOther(new Fetch());
            } else {
                asked = from;
                peers.tell(from, new Fetch());
            }
        } else if (elected) {
            askedAtMs = quorumState.nowMs();
            peers.tell(from, new Ask(nonce));
        } else {
            earlier.ifPresent(LegacyCpOrdering::onMissing);
        }
    }

    /** Handles a snapshot from another node. */
    void onHistory(int from, History history) throws IOException {
        if (keeper.trusts(history.journal().last().term())) {
            install(from, history);
        }
    }

    /** Handles a snapshot from a leader that confirmed its leadership after receiving the request. */
    void onVouched(int from, Vouched vouched) throws IOException {
        if (vouched.nonce() == nonce) {
            install(from, vouched.history());
        }
    }

    private void install(int from, History history) throws IOException {
        if (keeper.install(history)) {
            asked = NOBODY;
            peers.tell(from, new Appended(keeper.tail().last()));
        }
    }
}
