package io.millrace.cluster.register;

import io.millrace.cluster.quorum.EarlierWay;
import io.millrace.cluster.quorum.Entry;
import io.millrace.cluster.quorum.Founders;
import io.millrace.cluster.quorum.JournalKeeper;
import io.millrace.cluster.quorum.Message;
import io.millrace.cluster.quorum.Message.Appended;
import io.millrace.cluster.quorum.Message.History;
import io.millrace.cluster.quorum.Message.Promised;
import io.millrace.cluster.quorum.Message.Refused;
import io.millrace.cluster.quorum.Peers;
import io.millrace.cluster.quorum.Stamp;
import io.millrace.cluster.register.Step.Fetching;
import io.millrace.cluster.register.Step.FetchingBase;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The legacy protocol, which orders commits through the head register instead of an elected leader. It is a state
 * machine driven by register responses, messages and ticks, and does no I/O itself. {@link HeadFollower} follows the
 * register, {@link TermStart} starts a term if the register is stale, {@link Rounds} replicates entries to a majority,
 * and {@link Agenda} holds the current step. Owned by the owner of the node.
 */
public final class RegisterWay implements EarlierWay {
    private final JournalKeeper keeper;
    private final Supplier<String> upkeep;
    private final Agenda agenda = new Agenda();
    private final Rounds rounds;
    private final TermStart terms;
    private final HeadFollower follower;
    private final Changeover changeover;

    /**
     * Creates the legacy protocol for one node.
     *
     * @param founders decides which nodes with empty logs may bootstrap a cluster
     * @param allKnowElections whether all members support leader election
     * @param settledMs how long all registered brokers must be present before switching to elections
     * @param upkeep supplies the reason why the register is unavailable; empty if there is none
     */
    public RegisterWay(
            int nodeId,
            Founders founders,
            JournalKeeper keeper,
            Peers peers,
            HeadPort register,
            RandomGenerator random,
            BooleanSupplier allKnowElections,
            long settledMs,
            Supplier<String> upkeep) {
        this.keeper = keeper;
        this.upkeep = upkeep;
        this.rounds = new Rounds(nodeId, keeper, peers, register, agenda);
        this.terms = new TermStart(nodeId, founders, keeper, peers, agenda, rounds, random);
        this.follower = new HeadFollower(keeper, peers, register, agenda, rounds, terms);
        this.changeover = new Changeover(keeper, peers, allKnowElections, settledMs);
    }

    @Override
    public boolean isOver() {
        return changeover.isDue(agenda.nowMs());
    }

    @Override
    public String obstacle() {
        String silent = upkeep.get();
        return silent.isEmpty() ? agenda.obstacle() : silent;
    }

    @Override
    public void onMembers() {
        agenda.refresh();
    }

    @Override
    public void tick(long nowMs) {
        agenda.passTo(nowMs);
        changeover.look(nowMs);
        if (agenda.isOverdue()) {
            terms.giveUp();
        }
        rounds.repeat();
        if (!keeper.tail().last().equals(keeper.effective().last())) {
            agenda.refreshBy(nowMs);
        }
    }

    @Override
    public void onTerm(long term) {
        terms.onTerm(term);
    }

    @Override
    public void onMissing() {
        agenda.refresh();
    }

    @Override
    public void onAnswer(int from, Message answer) throws IOException {
        if (answer instanceof Appended appended) {
            rounds.onAppended(from, appended);
        } else if (answer instanceof Refused refused) {
            terms.onTerm(refused.promisedTerm());
        } else if (answer instanceof Promised promised) {
            terms.onPromised(from, promised);
        }
    }

    @Override
    public boolean takes(History history) throws IOException {
        Stamp last = history.journal().last();
        if (agenda.step() instanceof FetchingBase fetching) {
            terms.onBase(fetching, history);
            return true;
        }
        if (!(agenda.step() instanceof Fetching fetching)) {
            return false;
        }
        Entry head = fetching.head();
        if (last.covers(head.stamp())) {
            keeper.install(history);
            agenda.rest();
            agenda.refresh();
            return true;
        }
        if (last.equals(head.base()) && head.stamp().term() >= keeper.term()) {
            keeper.install(history.journal(), head, history.recent());
            rounds.replicate(head);
            return true;
        }
        return false;
    }

    /** Handles a response from the register. */
    public void onHead(HeadAnswer answer) throws IOException {
        changeover.onHead(!(answer instanceof HeadAnswer.Unknown), agenda.nowMs());
        follower.onAnswer(answer);
    }

    @Override
    public void advance(Optional<Entry> waiting) {
        rounds.endIfEffective();
        if (!agenda.isReady()) {
            return;
        }
        if (waiting.isPresent() && follower.isCurrent()) {
            follower.put(waiting.get());
        } else if (waiting.isPresent() || agenda.isRefreshDue()) {
            follower.read();
        }
    }
}
