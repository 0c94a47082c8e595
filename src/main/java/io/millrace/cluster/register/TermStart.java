package io.millrace.cluster.register;

import io.millrace.cluster.quorum.Campaign;
import io.millrace.cluster.quorum.Entry;
import io.millrace.cluster.quorum.Founders;
import io.millrace.cluster.quorum.JournalKeeper;
import io.millrace.cluster.quorum.JournalState;
import io.millrace.cluster.quorum.Majority;
import io.millrace.cluster.quorum.Message.Fetch;
import io.millrace.cluster.quorum.Message.History;
import io.millrace.cluster.quorum.Message.Prepare;
import io.millrace.cluster.quorum.Message.Promised;
import io.millrace.cluster.quorum.Peers;
import io.millrace.cluster.quorum.Stamp;
import io.millrace.cluster.register.Step.Campaigning;
import io.millrace.cluster.register.Step.FetchingBase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Starts a new term when the register lags behind the metadata logs. The node collects a majority of votes, fetches the
 * most up-to-date log, and appends the first entry of the term to it. Owned by the {@link RegisterWay}.
 *
 * <pre>
 *   Campaigning ──vote won──► FetchingBase ──snapshot received──► Starting ──on a majority──► (the register)
 *                     └──────────────base is local───────────────────▲
 * </pre>
 */
final class TermStart {
    private static final int PAUSE_MS = 400;

    private final int nodeId;
    private final Founders founders;
    private final JournalKeeper keeper;
    private final Peers peers;
    private final Agenda agenda;
    private final Rounds rounds;
    private final RandomGenerator random;
    /** The highest term that any node is known to have voted in. */
    private long heardTerm;

    private long notBeforeMs;
    private long sequence;

    /**
     * Creates the component that starts terms.
     *
     * @param founders decides which nodes with empty logs may bootstrap a cluster
     */
    TermStart(
            int nodeId,
            Founders founders,
            JournalKeeper keeper,
            Peers peers,
            Agenda agenda,
            Rounds rounds,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.founders = founders;
        this.keeper = keeper;
        this.peers = peers;
        this.agenda = agenda;
        this.rounds = rounds;
        this.random = random;
        this.sequence = random.nextLong();
    }

    /** Returns the highest term that any node is known to have voted in. A register at a lower term is stale. */
    long highestKnown() {
        return Math.max(keeper.term(), heardTerm);
    }

    /** Records a vote in a term, and abandons any step in a lower term. */
    void onTerm(long term) {
        if (term <= heardTerm) {
            return;
        }
        heardTerm = term;
        if (agenda.step().isOutdoneBy(term)) {
            giveUp();
        }
    }

    /** Abandons the step. A term start, which other nodes may be attempting too, is retried after a backoff. */
    void giveUp() {
        if (agenda.step().startsTerm()) {
            notBeforeMs = agenda.nowMs() + random.nextInt(PAUSE_MS);
        }
        agenda.giveUp();
    }

    /**
     * Called when the register was rebuilt, or a node voted in a term that the register does not know. Starts a term if
     * this node is responsible and has heard from enough others, since a node that is not listening yet cannot vote.
     */
    void startWhereDue(Optional<Stamp> observedHead) throws IOException {
        agenda.rest();
        agenda.pause();
        JournalState tail = keeper.tail();
        boolean enough = tail.isBlank()
                ? peers.heard().containsAll(peers.alive())
                        || founders.missing(peers.heard()).isEmpty()
                : Majority.of(tail.voters(), peers.heard());
        if (!tail.isBlank() && !Majority.of(tail.voters(), peers.alive())) {
            agenda.waitFor("a quorum requires %d of voters %s, but only %s are available"
                    .formatted(Majority.needed(tail.voters()), tail.voters(), peers.alive()));
        } else if (!peers.isFirst()) {
            agenda.waitFor("another broker is expected to start the election");
        } else if (!enough) {
            agenda.waitFor(
                    "brokers %s are available, but only %s have responded".formatted(peers.alive(), peers.heard()));
        } else if (agenda.nowMs() >= notBeforeMs) {
            begin(highestKnown() + 1, observedHead);
        }
    }

    private void begin(long term, Optional<Stamp> observedHead) throws IOException {
        keeper.promise(term);
        Campaign campaign = new Campaign(term, founders);
        campaign.onPromised(nodeId, keeper.promised(term));
        agenda.become(new Campaigning(campaign, observedHead));
        peers.tellOthers(new Prepare(term, false));
        count(campaign, observedHead);
    }

    /** Handles a granted vote. */
    void onPromised(int from, Promised promised) throws IOException {
        if (agenda.step() instanceof Campaigning campaigning) {
            campaigning.campaign().onPromised(from, promised);
            count(campaigning.campaign(), campaigning.observedHead());
        }
    }

    private void count(Campaign campaign, Optional<Stamp> observedHead) throws IOException {
        Campaign.Verdict verdict = campaign.verdict();
        if (verdict instanceof Campaign.Waiting waiting) {
            agenda.waitFor(waiting.why());
        } else if (verdict instanceof Campaign.Won won) {
            if (keeper.tail().last().equals(won.base())) {
                startBehind(
                        new FetchingBase(campaign, won, observedHead),
                        keeper.tail(),
                        keeper.recent().toList());
            } else {
                agenda.become(new FetchingBase(campaign, won, observedHead));
                peers.tell(won.holder(), new Fetch());
            }
        }
    }

    /** Handles a snapshot that may be the base of the new term. */
    void onBase(FetchingBase fetching, History history) throws IOException {
        if (history.journal().last().equals(fetching.won().base())) {
            startBehind(fetching, history.journal(), history.recent());
        }
    }

    private void startBehind(FetchingBase begun, JournalState base, List<Stamp> recent) throws IOException {
        long term = begun.campaign().term();
        if (term < keeper.term()) {
            giveUp(); // this node has since voted for another candidate
            return;
        }
        Stamp stamp = new Stamp(term, base.last().version() + 1, nodeId, sequence++);
        Entry start = new Entry(stamp, base.last(), begun.won().voters(), List.of());
        if (keeper.tail().last().equals(base.last())) {
            keeper.take(start);
        } else {
            keeper.install(base, start, recent);
        }
        rounds.replicateStart(begun.observedHead(), start);
    }
}
