package io.millrace.cluster.quorum;

import io.millrace.cluster.MetadataChange;
import io.millrace.cluster.MetadataChange.JournalsElect;
import io.millrace.cluster.quorum.Duty.Campaigning;
import io.millrace.cluster.quorum.Duty.Canvassing;
import io.millrace.cluster.quorum.Duty.FetchingBase;
import io.millrace.cluster.quorum.Message.Canvass;
import io.millrace.cluster.quorum.Message.Fetch;
import io.millrace.cluster.quorum.Message.History;
import io.millrace.cluster.quorum.Message.Polled;
import io.millrace.cluster.quorum.Message.Prepare;
import io.millrace.cluster.quorum.Message.Promised;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The candidate role. The node runs a pre-vote, requests votes, fetches the most up-to-date log among its voters, and
 * appends the first entry of its term to that log. Owned by the {@link QuorumNode}.
 *
 * <pre>
 *   Canvassing ──pre-vote won──► Campaigning ──vote won──► (FetchingBase) ──► Starting ──► {@link Leadership}
 * </pre>
 *
 * <p>The pre-vote is non-binding and writes nothing to disk. A node that is in contact with another leader does not
 * grant it, so a node that has only lost its own link to the leader cannot disrupt the quorum.
 */
final class Candidacy {
    /** Placeholder where no term applies, as in a pre-vote. */
    private static final long NO_TERM = 0;

    private final int nodeId;
    private final Founders founders;
    private final JournalKeeper keeper;
    private final Peers peers;
    private final Agenda agenda;
    private final Hearing hearing;
    private final Leadership leadership;
    private long sequence;

    /** @param founders decides which nodes with empty logs may bootstrap a cluster */
    Candidacy(
            int nodeId,
            Founders founders,
            JournalKeeper keeper,
            Peers peers,
            Agenda agenda,
            Hearing hearing,
            Leadership leadership,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.founders = founders;
        this.keeper = keeper;
        this.peers = peers;
        this.agenda = agenda;
        this.hearing = hearing;
        this.leadership = leadership;
        this.sequence = random.nextLong();
    }

    /**
     * Called when this node has no leader. Starts a pre-vote if its election delay has elapsed and enough voters are
     * alive.
     */
    void stand() throws IOException {
        JournalState tail = keeper.tail();
        Set<Integer> voters = tail.isBlank() ? peers.alive() : tail.voters();
        int turn = peers.inOrder().stream()
                .filter(node -> voters.contains(node) && !hearing.hasResigned(node))
                .toList()
                .indexOf(nodeId);
        if (turn < 0) {
            agenda.waitFor("voters %s have not elected a leader yet".formatted(voters));
            hearing.restart();
        } else if (!Majority.of(voters, peers.alive())
                && keeper.promised(NO_TERM).changed()) {
            agenda.waitFor(Majority.missing(voters, peers.alive()));
            hearing.restart();
        } else if (hearing.takeTurn(turn, agenda.nowMs())) {
            canvass();
        }
    }

    private void canvass() throws IOException {
        String missing = keeper.tail().isBlank() ? founders.missing(peers.alive()) : "";
        if (!missing.isEmpty()) {
            agenda.waitFor(missing);
            return;
        }
        Campaign canvass = new Campaign(NO_TERM, founders);
        canvass.onPromised(nodeId, keeper.promised(NO_TERM));
        agenda.become(new Canvassing(canvass));
        peers.tellOthers(new Canvass());
        poll(canvass);
    }

    /** Sends the pre-vote request to a node that was not yet listening when it was broadcast. */
    void ask(int node) {
        if (agenda.duty() instanceof Canvassing) {
            peers.tell(node, new Canvass());
        }
    }

    /** Yields to a concurrent candidate that comes earlier in the member order, to avoid a split vote. */
    void giveWay(int asker) {
        List<Integer> inOrder = peers.inOrder();
        if (inOrder.contains(asker) && inOrder.indexOf(asker) < inOrder.indexOf(nodeId)) {
            hearing.restart();
            if (agenda.duty() instanceof Canvassing) {
                agenda.follow();
            }
        }
    }

    /** Returns the pre-vote response of a node that has no other leader. */
    Polled poll() {
        return new Polled(keeper.highestTerm(), keeper.promised(NO_TERM));
    }

    /** Handles a pre-vote response. */
    void onPolled(int from, Polled polled) throws IOException {
        keeper.hear(polled.term());
        if (agenda.duty() instanceof Canvassing canvassing) {
            canvassing.campaign().onPromised(from, polled.standing());
            poll(canvassing.campaign());
        }
    }

    private void poll(Campaign canvass) throws IOException {
        if (canvass.verdict() instanceof Campaign.Won won) {
            boolean founding = won.base().equals(Stamp.NONE);
            if (keeper.tail().isBlank() == founding) {
                campaign();
            }
        }
    }

    private void campaign() throws IOException {
        long term = keeper.highestTerm() + 1;
        keeper.promise(term);
        Campaign campaign = new Campaign(term, founders);
        campaign.onPromised(nodeId, keeper.promised(term));
        agenda.become(new Campaigning(campaign));
        peers.tellOthers(new Prepare(term, true));
        count(campaign);
    }

    /** Resends the vote request, in case messages were lost. */
    void repeat() {
        if (agenda.duty() instanceof Campaigning campaigning) {
            peers.tellOthers(new Prepare(campaigning.campaign().term(), true));
        }
    }

    /** Handles a granted vote. */
    void onPromised(int from, Promised promised) throws IOException {
        if (agenda.duty() instanceof Campaigning campaigning) {
            campaigning.campaign().onPromised(from, promised);
            count(campaigning.campaign());
        }
    }

    private void count(Campaign campaign) throws IOException {
        if (campaign.verdict() instanceof Campaign.Won won) {
            if (keeper.tail().last().equals(won.base())) {
                startBehind(campaign, won, keeper.tail(), keeper.recent().toList());
            } else {
                agenda.become(new FetchingBase(campaign, won));
                peers.tell(won.holder(), new Fetch());
            }
        }
    }

    /** Starts the term if this snapshot is the base that it was waiting for, and returns whether it was. */
    boolean takes(History history) throws IOException {
        if (agenda.duty() instanceof FetchingBase fetching
                && history.journal().last().equals(fetching.won().base())) {
            startBehind(fetching.campaign(), fetching.won(), history.journal(), history.recent());
            return true;
        }
        return false;
    }

    private void startBehind(Campaign campaign, Campaign.Won won, JournalState base, List<Stamp> recent)
            throws IOException {
        if (campaign.term() < keeper.term()) {
            giveUp(); // this node has since voted for another candidate
            return;
        }
        Stamp stamp = new Stamp(campaign.term(), base.last().version() + 1, nodeId, sequence++);
        List<MetadataChange> changes = base.state().journalsElect() ? List.of() : List.of(new JournalsElect());
        Entry start = new Entry(stamp, base.last(), won.voters(), changes);
        if (keeper.tail().last().equals(base.last())) {
            keeper.take(start);
        } else {
            keeper.install(base, start, recent);
        }
        leadership.start(start);
    }

    /**
     * Abandons the current step and records what it was waiting for. The election is retried after a random backoff.
     */
    void giveUp() {
        agenda.duty().lacks().ifPresent(agenda::waitFor);
        hearing.onFailure(agenda.nowMs());
        agenda.follow();
    }
}
