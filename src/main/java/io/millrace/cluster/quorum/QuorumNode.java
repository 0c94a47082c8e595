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
 * One node's part in keeping the cluster's metadata: pure, driven by messages and ticks. Owned by one context; the package comment has
 * the protocol.
 *
 * <p>This is its face, which hands what comes in to the part it is for: {@link JournalKeeper} guards the journal, {@link CatchUp}
 * keeps it level with the others, {@link Hearing} knows who leads, {@link Candidacy} and {@link Leadership} are what a node does that
 * is to lead itself, {@link Proposals} has what it wants to commit, and {@link Agenda} knows which of this is under way.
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

    /** Everything around the node. Messages come back later, through the methods of the node. */
    public interface Outside {
        void send(int nodeId, Message message);

        /** The metadata moved on. */
        void effective(ClusterState state);
    }

    /**
     * A node over an open journal.
     *
     * @param founders which nodes with blank journals found a cluster
     * @param earlier how commits are ordered as long as not all members know that journals elect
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

    /** Last commit that is effective as far as this node knows. */
    public Stamp effective() {
        return keeper.effective().last();
    }

    /** Identity of the cluster whose history this node has; empty where it has none. */
    public String clusterId() {
        return keeper.tail().state().image().clusterId();
    }

    /** Whether all commits come from this node. */
    public boolean isLeading() {
        return agenda.isLeading();
    }

    /** Whether the history here was begun by a leader that journals elected. */
    public boolean isOfElections() {
        return keeper.isOfElections();
    }

    /** What keeps this node from knowing or changing the metadata, as part of a sentence; empty when nothing does. */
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
                    : "the history that node %d leads is missing here".formatted(hearing.leader());
        }
        return agenda.obstacle().isEmpty() ? "no node leads the metadata" : agenda.obstacle();
    }

    /** Who is there to talk to, the oldest one first. */
    public void onMembers(List<Integer> inOrder) throws IOException {
        if (peers.become(inOrder)) {
            hearing.onNewcomer();
        }
        hearing.onMembers(peers.alive());
        earlier.ifPresent(EarlierWay::onMembers);
        elect();
        advance();
    }

    /** Goes on after the way before has moved on. */
    public void proceed() throws IOException {
        advance();
    }

    /** Takes a proposal, in the place of one that has no answer yet. */
    public void propose(Proposal proposal) throws IOException {
        proposals.take(proposal);
        advance();
    }

    /** Nothing will be heard any more: what was proposed is not waited for. */
    public void abandon(String why) {
        proposals.abandon(why);
    }

    /** Time passed: repeats what was perhaps lost, gives up what takes too long. */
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

    /** Stands where no leader is heard. */
    private void elect() throws IOException {
        if (begun && isElecting() && agenda.isFollowing() && !hearing.isLed(agenda.nowMs())) {
            candidacy.stand();
        }
    }

    /** Whether journals elect here, and not the way before has the say. */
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

    /** This node stops, or its journal cannot be written: who leads without one keeps everybody waiting. */
    public void resign(String why) {
        leadership.resign(why);
    }

    /** A message arrived. */
    public void onMessage(int from, Message message) throws IOException {
        if (!begun) {
            return; // it is not known yet what time it is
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

    /** Something came that this node asked for, as one that leads or wants to. */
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

    /** Answers what can be answered, then says again what waits. */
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

    /** Nodes whose journals count. */
    public Set<Integer> voters() {
        return keeper.tail().voters();
    }
}
