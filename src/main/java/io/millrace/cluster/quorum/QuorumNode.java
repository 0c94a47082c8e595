package io.millrace.cluster.quorum;

import io.millrace.cluster.ClusterState;
import io.millrace.cluster.quorum.Message.Append;
import io.millrace.cluster.quorum.Message.Appended;
import io.millrace.cluster.quorum.Message.Ask;
import io.millrace.cluster.quorum.Message.Beat;
import io.millrace.cluster.quorum.Message.Canvass;
import io.millrace.cluster.quorum.Message.Effective;
import io.millrace.cluster.quorum.Message.Fetch;
import io.millrace.cluster.quorum.Message.Follows;
import io.millrace.cluster.quorum.Message.History;
import io.millrace.cluster.quorum.Message.Polled;
import io.millrace.cluster.quorum.Message.Prepare;
import io.millrace.cluster.quorum.Message.Promised;
import io.millrace.cluster.quorum.Message.Propose;
import io.millrace.cluster.quorum.Message.Refused;
import io.millrace.cluster.quorum.Message.Resigned;
import io.millrace.cluster.quorum.Message.Vouched;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One member of the metadata quorum: a state machine that is driven by messages and ticks and does no I/O itself. Owned
 * by one context. The package documentation describes the protocol.
 *
 * <p>This class is a facade that dispatches to its components. {@link JournalKeeper} guards the log, {@link CatchUp}
 * replicates as a follower, {@link Hearing} tracks the leader, {@link Candidacy} and {@link Leadership} implement the
 * candidate and leader roles, {@link Proposals} drives this node's proposals, and {@link Agenda} holds the current
 * role.
 */
public final class QuorumNode {
    private final JournalKeeper keeper;
    private final Outside outside;
    private final Peers peers;
    private final Agenda agenda = new Agenda();
    private final Hearing hearing;
    private final Leadership leadership;
    private final Candidacy candidacy;
    private final CatchUp catchUp;
    private final Optional<EarlierWay> earlier;
    private final Proposals proposals;
    private boolean begun;

    /** The node's environment. Responses arrive later, through the node's methods. */
    public interface Outside {
        void send(int nodeId, Message message);

        /** Called when the committed state advances. */
        void effective(ClusterState state);
    }

    /**
     * Creates a node on an open metadata log.
     *
     * @param founders decides which nodes with empty logs may bootstrap a cluster
     * @param earlier the legacy protocol, which orders commits until all members support leader election
     */
    public QuorumNode(
            int nodeId,
            Founders founders,
            Journal journal,
            Outside outside,
            RandomGenerator random,
            Optional<EarlierWay.Maker> earlier) {
        this.outside = outside;
        this.peers = new Peers(nodeId, outside, random);
        this.keeper = new JournalKeeper(journal, effective -> outside.effective(effective.state()));
        this.hearing = new Hearing(random);
        this.leadership = new Leadership(nodeId, keeper, peers, agenda, hearing);
        this.candidacy = new Candidacy(nodeId, founders, keeper, peers, agenda, hearing, leadership, random);
        this.proposals = new Proposals(nodeId, keeper, peers, agenda, hearing, leadership, random);
        this.earlier = earlier.map(maker -> maker.make(keeper, peers));
        this.catchUp = new CatchUp(keeper, peers, agenda, hearing, this.earlier, random.nextLong());
    }

    /** Returns the commit position known to this node. */
    public Stamp effective() {
        return keeper.effective().last();
    }

    /** Returns the cluster ID in this node's log; empty if there is none. */
    public String clusterId() {
        return keeper.tail().state().image().clusterId();
    }

    /** Returns whether this node is the quorum leader. */
    public boolean isLeading() {
        return agenda.isLeading();
    }

    /** Returns whether this node's log has switched to leader election. */
    public boolean isOfElections() {
        return keeper.isOfElections();
    }

    /** Returns why this node cannot read or change the metadata, as a sentence fragment; empty if it can. */
    public String obstacle() {
        if (!isElecting()) {
            return earlier.map(EarlierWay::obstacle).orElse("");
        }
        if (agenda.isLeading()) {
            return "";
        }
        if (hearing.isLed(agenda.nowMs())) {
            return catchUp.isLevel()
                    ? ""
                    : "this broker has not caught up with the metadata log of leader %d".formatted(hearing.leader());
        }
        return agenda.obstacle().isEmpty() ? "the metadata quorum has no leader" : agenda.obstacle();
    }

    /** Updates the live members, which are given oldest first. */
    public void onMembers(List<Integer> inOrder) throws IOException {
        if (peers.become(inOrder)) {
            hearing.onNewcomer();
        }
        hearing.onMembers(peers.alive());
        earlier.ifPresent(EarlierWay::onMembers);
        elect();
        advance();
    }

    /** Resumes after the legacy protocol has made progress. */
    public void proceed() throws IOException {
        advance();
    }

    /** Submits a proposal, replacing any pending one. */
    public void propose(Proposal proposal) throws IOException {
        proposals.take(proposal);
        advance();
    }

    /** Stops waiting for the pending proposal, because no more messages will arrive. */
    public void abandon(String why) {
        proposals.abandon(why);
    }

    /** Advances the clock: resends messages that may have been lost, and times out stalled steps. */
    public void tick(long now) throws IOException {
        begun = true;
        agenda.passTo(now);
        proposals.expire(obstacle());
        leadership.tick();
        candidacy.repeat();
        if (agenda.isOverdue()) {
            candidacy.giveUp();
        }
        if (isElecting()) {
            elect();
        } else if (earlier.isPresent()) {
            earlier.get().tick(now);
        }
        if (!agenda.isLeading() && !hearing.isLed(now)) {
            peers.remind(effectiveHere(), isElecting() || obstacle().isEmpty(), now);
        }
        advance();
    }

    /** Runs for election if there is no leader. */
    private void elect() throws IOException {
        if (begun && isElecting() && agenda.isFollowing() && !hearing.isLed(agenda.nowMs())) {
            candidacy.stand();
        }
    }

    /** Returns whether this node uses leader election rather than the legacy protocol. */
    private boolean isElecting() {
        return earlier.isEmpty()
                || keeper.isOfElections()
                || !agenda.isFollowing()
                || hearing.isLed(agenda.nowMs())
                || earlier.get().isOver();
    }

    private Effective effectiveHere() {
        return new Effective(
                effective(), keeper.term(), keeper.effective().state().journalsElect());
    }

    /**
     * Steps down because this node is stopping or cannot write its log. A leader that cannot write would block all
     * commits.
     */
    public void resign(String why) {
        leadership.resign(why);
    }

    /** Handles a message from another node. */
    public void onMessage(int from, Message message) throws IOException {
        if (!begun) {
            return; // no tick has set the clock yet
        }
        if (peers.onMessageFrom(from)) {
            hearing.onNewcomer();
            candidacy.ask(from);
        }
        if (message instanceof Append append) {
            catchUp.onAppend(from, append);
        } else if (message instanceof Beat beat) {
            catchUp.onBeat(from, beat);
        } else if (message instanceof Effective told) {
            catchUp.onEffective(from, told);
        } else if (message instanceof Prepare prepare) {
            onPrepare(from, prepare);
        } else if (message instanceof Canvass) {
            onCanvass(from);
        } else if (message instanceof Fetch) {
            outside.send(from, keeper.history());
        } else if (message instanceof History history) {
            onHistory(from, history);
        } else if (message instanceof Vouched vouched) {
            catchUp.onVouched(from, vouched);
        } else if (message instanceof Propose propose) {
            proposals.onPropose(from, propose, effectiveHere());
        } else if (message instanceof Resigned resigned) {
            hearing.onResigned(from, resigned.term());
            elect();
        } else {
            onAnswer(from, message);
        }
        advance();
    }

    /** Handles a message addressed to this node as leader or candidate. */
    private void onAnswer(int from, Message message) throws IOException {
        if (message instanceof Appended appended) {
            leadership.onAppended(from, appended);
        } else if (message instanceof Follows follows) {
            leadership.onFollows(from, follows);
        } else if (message instanceof Ask ask) {
            leadership.onAsk(from, ask);
        } else if (message instanceof Polled polled) {
            candidacy.onPolled(from, polled);
        } else if (message instanceof Promised promised) {
            candidacy.onPromised(from, promised);
        } else if (message instanceof Refused refused) {
            onRefused(refused.promisedTerm());
        }
        if (earlier.isPresent()) {
            earlier.get().onAnswer(from, message);
        }
    }

    private void onRefused(long term) {
        boolean isNews = term > keeper.highestTerm();
        keeper.hear(term);
        if (isNews && agenda.duty().mayExpire()) {
            candidacy.giveUp();
        }
    }

    private void onPrepare(int from, Prepare prepare) throws IOException {
        long before = keeper.term();
        Optional<Message> answer = keeper.prepare(from, prepare);
        if (keeper.term() > before) {
            agenda.follow();
            if (prepare.elected()) {
                hearing.onWordGiven(agenda.nowMs());
            }
        }
        answer.ifPresent(word -> outside.send(from, word));
    }

    private void onCanvass(int from) {
        if (agenda.isLeading()) {
            leadership.beat();
        } else if (hearing.isLedByOtherThan(from, agenda.nowMs())) {
            outside.send(from, new Effective(effective(), keeper.term(), true));
        } else {
            candidacy.giveWay(from);
            outside.send(from, candidacy.poll());
        }
    }

    private void onHistory(int from, History history) throws IOException {
        boolean taken = candidacy.takes(history)
                || (earlier.isPresent() && earlier.get().takes(history));
        if (!taken) {
            catchUp.onHistory(from, history);
        }
    }

    /** Completes the pending proposal if its outcome is known, and otherwise resends it. */
    private void advance() throws IOException {
        Optional<Entry> waiting = proposals.next();
        if (isElecting()) {
            if (waiting.isPresent()) {
                proposals.say(waiting.get());
            }
        } else if (hearing.isFree(agenda.nowMs())) {
            earlier.ifPresent(way -> way.advance(waiting));
        }
    }

    /** Returns the current voter set. */
    public Set<Integer> voters() {
        return keeper.tail().voters();
    }
}
