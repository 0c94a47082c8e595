package io.millrace.cluster.register;

import io.millrace.cluster.register.Step.Fetching;
import io.millrace.cluster.register.Step.FetchingBase;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.InitialVoters;
import io.millrace.metadata.quorum.LegacyCpOrdering;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.Rejected;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.VoteResponse;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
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
    public boolean canSwitchToElections() {
        return electionSwitchover.isDue(registerState.nowMs());
    }

    @Override
    public String waitReason() {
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
        if (!keeper.tail().last().equals(keeper.committed().last())) {
            registerState.refreshBy(nowMs);
        }
    }

    @Override
    public void onTerm(long term) {
        terms.onTerm(term);
    }

    @Override
    public void onMissingEntries() {
        registerState.refresh();
    }

    @Override
    public void onResponse(int from, Message answer) throws IOException {
        if (answer instanceof AppendResponse appended) {
            entryReplicator.onAppended(from, appended);
        } else if (answer instanceof Rejected refused) {
            terms.onTerm(refused.votedTerm());
        } else if (answer instanceof VoteResponse promised) {
            terms.onPromised(from, promised);
        }
    }

    @Override
    public boolean acceptSnapshot(Snapshot history) throws IOException {
        EntryId last = history.logState().last();
        if (registerState.step() instanceof FetchingBase fetching) {
            terms.onBase(fetching, history);
            return true;
        }
        if (!(registerState.step() instanceof Fetching fetching)) {
            return false;
        }
        Entry head = fetching.head();
        if (last.covers(head.id())) {
            keeper.installSnapshot(history);
            registerState.rest();
            registerState.refresh();
            return true;
        }
        if (last.equals(head.base()) && head.id().term() >= keeper.term()) {
            keeper.installSnapshot(history.logState(), head, history.recent());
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
