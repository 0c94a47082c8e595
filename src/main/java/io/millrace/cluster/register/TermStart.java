package io.millrace.cluster.register;

import io.millrace.cluster.register.Step.Campaigning;
import io.millrace.cluster.register.Step.FetchingBase;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.InitialVoters;
import io.millrace.metadata.quorum.Majority;
import io.millrace.metadata.quorum.Message.FetchSnapshot;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.VoteRequest;
import io.millrace.metadata.quorum.Message.VoteResponse;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
import io.millrace.metadata.quorum.VoteTally;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Starts a new term when the register lags behind the metadata logs. The node collects a majority of votes, fetches the
 * most up-to-date log, and appends the first entry of the term to it. Owned by the {@link RegisterOrdering}.
 *
 * <pre>
 *   Campaigning ──vote won──► FetchingBase ──snapshot received──► Starting ──on a majority──► (the register)
 *                     └──────────────base is local───────────────────▲
 * </pre>
 */
final class TermStart {
    private static final int PAUSE_MS = 400;

    private final int nodeId;
    private final InitialVoters initialVoters;
    private final QuorumLog keeper;
    private final Peers peers;
    private final RegisterState registerState;
    private final EntryReplicator entryReplicator;
    private final RandomGenerator random;
    /** The highest term that any node is known to have voted in. */
    private long heardTerm;

    private long notBeforeMs;
    private long sequence;

    /**
     * Creates the component that starts terms.
     *
     * @param initialVoters decides which nodes with empty logs may bootstrap a cluster
     */
    TermStart(
            int nodeId,
            InitialVoters initialVoters,
            QuorumLog keeper,
            Peers peers,
            RegisterState registerState,
            EntryReplicator entryReplicator,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.initialVoters = initialVoters;
        this.keeper = keeper;
        this.peers = peers;
        this.registerState = registerState;
        this.entryReplicator = entryReplicator;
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
        if (registerState.step().isOutdoneBy(term)) {
            giveUp();
        }
    }

    /** Abandons the step. A term start, which other nodes may be attempting too, is retried after a backoff. */
    void giveUp() {
        if (registerState.step().startsTerm()) {
            notBeforeMs = registerState.nowMs() + random.nextInt(PAUSE_MS);
        }
        registerState.giveUp();
    }

    /**
     * Called when the register was rebuilt, or a node voted in a term that the register does not know. Starts a term if
     * this node is responsible and has heard from enough others, since a node that is not listening yet cannot vote.
     */
    void startWhereDue(Optional<EntryId> observedHead) throws IOException {
        registerState.rest();
        registerState.pause();
        MetadataLogState tail = keeper.tail();
        boolean enough = tail.isEmpty()
                ? peers.responsive().containsAll(peers.alive())
                        || initialVoters.describeMissing(peers.responsive()).isEmpty()
                : Majority.isReached(tail.voters(), peers.responsive());
        if (!tail.isEmpty() && !Majority.isReached(tail.voters(), peers.alive())) {
            registerState.waitFor("a quorum requires %d of voters %s, but only %s are available"
                    .formatted(Majority.needed(tail.voters()), tail.voters(), peers.alive()));
        } else if (!peers.isOldest()) {
            registerState.waitFor("another broker is expected to start the election");
        } else if (!enough) {
            registerState.waitFor("brokers %s are available, but only %s have responded"
                    .formatted(peers.alive(), peers.responsive()));
        } else if (registerState.nowMs() >= notBeforeMs) {
            begin(highestKnown() + 1, observedHead);
        }
    }

    private void begin(long term, Optional<EntryId> observedHead) throws IOException {
        keeper.voteForSelf(term);
        VoteTally voteTally = new VoteTally(term, initialVoters);
        voteTally.onVoteResponse(nodeId, keeper.voteResponse(term));
        registerState.become(new Campaigning(voteTally, observedHead));
        peers.broadcast(new VoteRequest(term, false));
        count(voteTally, observedHead);
    }

    /** Handles a granted vote. */
    void onPromised(int from, VoteResponse promised) throws IOException {
        if (registerState.step() instanceof Campaigning campaigning) {
            campaigning.campaign().onVoteResponse(from, promised);
            count(campaigning.campaign(), campaigning.observedHead());
        }
    }

    private void count(VoteTally voteTally, Optional<EntryId> observedHead) throws IOException {
        VoteTally.Result verdict = voteTally.result();
        if (verdict instanceof VoteTally.Waiting waiting) {
            registerState.waitFor(waiting.reason());
        } else if (verdict instanceof VoteTally.Won won) {
            if (keeper.tail().last().equals(won.base())) {
                startBehind(
                        new FetchingBase(voteTally, won, observedHead),
                        keeper.tail(),
                        keeper.recent().toList());
            } else {
                registerState.become(new FetchingBase(voteTally, won, observedHead));
                peers.send(won.holder(), new FetchSnapshot());
            }
        }
    }

    /** Handles a snapshot that may be the base of the new term. */
    void onBase(FetchingBase fetching, Snapshot history) throws IOException {
        if (history.logState().last().equals(fetching.won().base())) {
            startBehind(fetching, history.logState(), history.recent());
        }
    }

    private void startBehind(FetchingBase begun, MetadataLogState base, List<EntryId> recent) throws IOException {
        long term = begun.campaign().term();
        if (term < keeper.term()) {
            giveUp(); // this node has since voted for another candidate
            return;
        }
        EntryId entryId = new EntryId(term, base.last().version() + 1, nodeId, sequence++);
        Entry start = new Entry(entryId, base.last(), begun.won().voters(), List.of());
        if (keeper.tail().last().equals(base.last())) {
            keeper.appendEntry(start);
        } else {
            keeper.installSnapshot(base, start, recent);
        }
        entryReplicator.replicateStart(begun.observedHead(), start);
    }
}
