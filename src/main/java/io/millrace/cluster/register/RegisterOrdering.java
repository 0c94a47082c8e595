package io.millrace.cluster.register;

import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.InitialVoters;
import io.millrace.metadata.quorum.LegacyCpOrdering;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.Message.Appended;
import io.millrace.metadata.quorum.Message.History;
import io.millrace.metadata.quorum.Message.Promised;
import io.millrace.metadata.quorum.Message.Refused;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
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
 * register, {@link TermStart} starts a term if the register is stale, {@link EntryReplicator} replicates entries to a majority,
 * and {@link RegisterState} holds the current step. Owned by the owner of the node.
 */
public final class RegisterOrdering implements LegacyCpOrdering {
    private final QuorumLog keeper;
    private final Supplier<String> upkeep;
    private final RegisterState registerState = new RegisterState();
    private final EntryReplicator entryReplicator;
    private final TermStart terms;
    private final HeadFollower follower;
    private final ElectionSwitchover electionSwitchover;

    /**
     * Creates the legacy protocol for one node.
     *
     * @param initialVoters decides which nodes with empty logs may bootstrap a cluster
     * @param allKnowElections whether all members support leader election
     * @param settledMs how long all registered brokers must be present before switching to elections
     * @param upkeep supplies the reason why the register is unavailable; empty if there is none
     */
    public RegisterOrdering(
            int nodeId,
            InitialVoters initialVoters,
            QuorumLog keeper,
            Peers peers,
            HeadPort register,
            RandomGenerator random,
            BooleanSupplier allKnowElections,
            long settledMs,
            Supplier<String> upkeep) {
        this.keeper = keeper;
        this.upkeep = upkeep;
        this.entryReplicator = new EntryReplicator(nodeId, keeper, peers, register, registerState);
        this.terms = new TermStart(nodeId, initialVoters, keeper, peers, registerState, entryReplicator, random);
        this.follower = new HeadFollower(keeper, peers, register, registerState, entryReplicator, terms);
        this.electionSwitchover = new ElectionSwitchover(keeper, peers, allKnowElections, settledMs);
    }

    @Override
    public boolean isOver() {
        return electionSwitchover.isDue(registerState.nowMs());
    }

    @Override
    public String obstacle() {
        String silent = upkeep.get();
        return silent.isEmpty() ? registerState.obstacle() : silent;
    }

    @Override
    public void onMembers() {
        registerState.refresh();
    }

    @Override
    public void tick(long nowMs) {
        registerState.passTo(nowMs);
        electionSwitchover.look(nowMs);
        if (registerState.isOverdue()) {
            terms.giveUp();
        }
        entryReplicator.repeat();
        if (!keeper.tail().last().equals(keeper.effective().last())) {
            registerState.refreshBy(nowMs);
        }
    }

    @Override
    public void onTerm(long term) {
        terms.onTerm(term);
    }

    @Override
    public void onMissing() {
        registerState.refresh();
    }

    @Override
    public void onAnswer(int from, Message answer) throws IOException {
        if (answer instanceof Appended appended) {
            entryReplicator.onAppended(from, appended);
        } else if (answer instanceof Refused refused) {
            terms.onTerm(refused.promisedTerm());
        } else if (answer instanceof Promised promised) {
            terms.onPromised(from, promised);
        }
    }

    @Override
    public boolean takes(History history) throws IOException {
        EntryId last = history.journal().last();
        if (registerState.step() instanceof FetchingBase fetching) {
            terms.onBase(fetching, history);
            return true;
        }
        if (!(registerState.step() instanceof Fetching fetching)) {
            return false;
        }
        Entry head = fetching.head();
        if (last.covers(head.stamp())) {
            keeper.install(history);
            registerState.rest();
            registerState.refresh();
            return true;
        }
        if (last.equals(head.base()) && head.stamp().term() >= keeper.term()) {
            keeper.install(history.journal(), head, history.recent());
            entryReplicator.replicate(head);
            return true;
        }
        return false;
    }

    /** Handles a response from the register. */
    public void onHead(HeadRegisterResult answer) throws IOException {
        electionSwitchover.onHead(!(answer instanceof HeadRegisterResult.Unknown), registerState.nowMs());
        follower.onAnswer(answer);
    }

    @Override
    public void advance(Optional<Entry> waiting) {
        entryReplicator.endIfEffective();
        if (!registerState.isReady()) {
            return;
        }
        if (waiting.isPresent() && follower.isCurrent()) {
            follower.put(waiting.get());
        } else if (waiting.isPresent() || registerState.isRefreshDue()) {
            follower.read();
        }
    }
}
