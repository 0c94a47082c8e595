package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.quorum.Message.Append;
import io.millrace.metadata.quorum.Message.Appended;
import io.millrace.metadata.quorum.Message.Ask;
import io.millrace.metadata.quorum.Message.Beat;
import io.millrace.metadata.quorum.Message.Canvass;
import io.millrace.metadata.quorum.Message.Effective;
import io.millrace.metadata.quorum.Message.Fetch;
import io.millrace.metadata.quorum.Message.Follows;
import io.millrace.metadata.quorum.Message.History;
import io.millrace.metadata.quorum.Message.Polled;
import io.millrace.metadata.quorum.Message.Prepare;
import io.millrace.metadata.quorum.Message.Promised;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Message.Refused;
import io.millrace.metadata.quorum.Message.Resigned;
import io.millrace.metadata.quorum.Message.Vouched;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One member of the metadata quorum: a state machine that is driven by messages and ticks and does no I/O itself. Owned
 * by one context. The package documentation describes the protocol.
 *
 * <p>This class is a facade that dispatches to its components. {@link QuorumLog} guards the log, {@link FollowerRole}
 * replicates as a follower, {@link LeaderTracker} tracks the leader, {@link CandidateRole} and {@link LeaderRole} implement the
 * candidate and leader roles, {@link Proposals} drives this node's proposals, and {@link QuorumState} holds the current
 * role.
 */
public final class QuorumNode {
    private final QuorumLog keeper;
    private final Outside outside;
    private final Peers peers;
    private final QuorumState quorumState = new QuorumState();
    private final LeaderTracker leaderTracker;
    private final LeaderRole leaderRole;
    private final CandidateRole candidateRole;
    private final FollowerRole followerRole;
    private final Optional<LegacyCpOrdering> earlier;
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
     * @param initialVoters decides which nodes with empty logs may bootstrap a cluster
     * @param earlier the legacy protocol, which orders commits until all members support leader election
     */
    public QuorumNode(
            int nodeId,
            InitialVoters initialVoters,
            MetadataLog metadataLog,
            Outside outside,
            RandomGenerator random,
            Optional<LegacyCpOrdering.Maker> earlier) {
        this.outside = outside;
        this.peers = new Peers(nodeId, outside, random);
        this.keeper = new QuorumLog(metadataLog, effective -> outside.effective(effective.state()));
        this.leaderTracker = new LeaderTracker(random);
        this.leaderRole = new LeaderRole(nodeId, keeper, peers, quorumState, leaderTracker);
        this.candidateRole =
                new CandidateRole(nodeId, initialVoters, keeper, peers, quorumState, leaderTracker, leaderRole, random);
        this.proposals = new Proposals(nodeId, keeper, peers, quorumState, leaderTracker, leaderRole, random);
        this.earlier = earlier.map(maker -> maker.make(keeper, peers));
        this.followerRole =
                new FollowerRole(keeper, peers, quorumState, leaderTracker, this.earlier, random.nextLong());
    }

    /** Returns the commit position known to this node. */
    public EntryId effective() {
        return keeper.effective().last();
    }

    /** Returns the cluster ID in this node's log; empty if there is none. */
    public String clusterId() {
        return keeper.tail().state().image().clusterId();
    }

    /** Returns whether this node is the quorum leader. */
    public boolean isLeading() {
        return quorumState.isLeading();
    }

    /** Returns whether this node's log has switched to leader election. */
    public boolean isOfElections() {
        return keeper.isOfElections();
    }

    /** Returns why this node cannot read or change the metadata, as a sentence fragment; empty if it can. */
    public String obstacle() {
        if (!isElecting()) {
            return earlier.map(LegacyCpOrdering::obstacle).orElse("");
        }
        if (quorumState.isLeading()) {
            return "";
        }
        if (leaderTracker.isLed(quorumState.nowMs())) {
            return followerRole.isLevel()
                    ? ""
                    : "this broker has not caught up with the metadata log of leader %d"
                            .formatted(leaderTracker.leader());
        }
        return quorumState.obstacle().isEmpty() ? "the metadata quorum has no leader" : quorumState.obstacle();
    }

    /** Updates the live members, which are given oldest first. */
    public void onMembers(List<Integer> inOrder) throws IOException {
        if (peers.become(inOrder)) {
            leaderTracker.onNewcomer();
        }
        leaderTracker.onMembers(peers.alive());
        earlier.ifPresent(LegacyCpOrdering::onMembers);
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
        quorumState.passTo(now);
        proposals.expire(obstacle());
        leaderRole.tick();
        candidateRole.repeat();
        if (quorumState.isOverdue()) {
            candidateRole.giveUp();
        }
        if (isElecting()) {
            elect();
        } else if (earlier.isPresent()) {
            earlier.get().tick(now);
        }
        if (!quorumState.isLeading() && !leaderTracker.isLed(now)) {
            peers.remind(effectiveHere(), isElecting() || obstacle().isEmpty(), now);
        }
        advance();
    }

    /** Runs for election if there is no leader. */
    private void elect() throws IOException {
        if (begun && isElecting() && quorumState.isFollowing() && !leaderTracker.isLed(quorumState.nowMs())) {
            candidateRole.stand();
        }
    }

    /** Returns whether this node uses leader election rather than the legacy protocol. */
    private boolean isElecting() {
        return earlier.isEmpty()
                || keeper.isOfElections()
                || !quorumState.isFollowing()
                || leaderTracker.isLed(quorumState.nowMs())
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
        leaderRole.resign(why);
    }

    /** Handles a message from another node. */
    public void onMessage(int from, Message message) throws IOException {
        if (!begun) {
            return; // no tick has set the clock yet
        }
        if (peers.onMessageFrom(from)) {
            leaderTracker.onNewcomer();
            candidateRole.ask(from);
        }
        if (message instanceof Append append) {
            followerRole.onAppend(from, append);
        } else if (message instanceof Beat beat) {
            followerRole.onBeat(from, beat);
        } else if (message instanceof Effective told) {
            followerRole.onEffective(from, told);
        } else if (message instanceof Prepare prepare) {
            onPrepare(from, prepare);
        } else if (message instanceof Canvass) {
            onCanvass(from);
        } else if (message instanceof Fetch) {
            outside.send(from, keeper.history());
        } else if (message instanceof History history) {
            onHistory(from, history);
        } else if (message instanceof Vouched vouched) {
            followerRole.onVouched(from, vouched);
        } else if (message instanceof Propose propose) {
            proposals.onPropose(from, propose, effectiveHere());
        } else if (message instanceof Resigned resigned) {
            leaderTracker.onResigned(from, resigned.term());
            elect();
        } else {
            onAnswer(from, message);
        }
        advance();
    }

    /** Handles a message addressed to this node as leader or candidate. */
    private void onAnswer(int from, Message message) throws IOException {
        if (message instanceof Appended appended) {
            leaderRole.onAppended(from, appended);
        } else if (message instanceof Follows follows) {
            leaderRole.onFollows(from, follows);
        } else if (message instanceof Ask ask) {
            leaderRole.onAsk(from, ask);
        } else if (message instanceof Polled polled) {
            candidateRole.onPolled(from, polled);
        } else if (message instanceof Promised promised) {
            candidateRole.onPromised(from, promised);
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
        if (isNews && quorumState.duty().mayExpire()) {
            candidateRole.giveUp();
        }
    }

    private void onPrepare(int from, Prepare prepare) throws IOException {
        long before = keeper.term();
        Optional<Message> answer = keeper.prepare(from, prepare);
        if (keeper.term() > before) {
            quorumState.follow();
            if (prepare.elected()) {
                leaderTracker.onWordGiven(quorumState.nowMs());
            }
        }
        answer.ifPresent(word -> outside.send(from, word));
    }

    private void onCanvass(int from) {
        if (quorumState.isLeading()) {
            leaderRole.beat();
        } else if (leaderTracker.isLedByOtherThan(from, quorumState.nowMs())) {
            outside.send(from, new Effective(effective(), keeper.term(), true));
        } else {
            candidateRole.giveWay(from);
            outside.send(from, candidateRole.poll());
        }
    }

    private void onHistory(int from, History history) throws IOException {
        boolean taken = candidateRole.takes(history)
                || (earlier.isPresent() && earlier.get().takes(history));
        if (!taken) {
            followerRole.onHistory(from, history);
        }
    }

    /** Completes the pending proposal if its outcome is known, and otherwise resends it. */
    private void advance() throws IOException {
        Optional<Entry> waiting = proposals.next();
        if (isElecting()) {
            if (waiting.isPresent()) {
                proposals.say(waiting.get());
            }
        } else if (leaderTracker.isFree(quorumState.nowMs())) {
            earlier.ifPresent(way -> way.advance(waiting));
        }
    }

    /** Returns the current voter set. */
    public Set<Integer> voters() {
        return keeper.tail().voters();
    }
}
