package io.millrace.cluster.quorum;

import io.millrace.cluster.quorum.Message.Effective;
import io.millrace.cluster.quorum.Message.Propose;
import io.millrace.cluster.quorum.Proposal.Undecided;
import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What this node wants to commit, one thing at a time: it is made into a commit, said to the leader until the history tells what became
 * of it, and answered then. Owned by the {@link QuorumNode}.
 */
final class Proposals {
    private final int nodeId;
    private final JournalKeeper keeper;
    private final Peers peers;
    private final Agenda agenda;
    private final Hearing hearing;
    private final Leadership leadership;
    private long sequence;
    private @Nullable Attempt attempt;

    Proposals(
            int nodeId,
            JournalKeeper keeper,
            Peers peers,
            Agenda agenda,
            Hearing hearing,
            Leadership leadership,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.agenda = agenda;
        this.hearing = hearing;
        this.leadership = leadership;
        this.sequence = random.nextLong();
    }

    /** Takes a proposal. One before it that has no answer was given up by its maker, while this node stood still and no time passed here. */
    void take(Proposal proposal) {
        abandon("no answer in time");
        attempt = new Attempt(proposal);
    }

    /** Answers one that waits, before its time: it may still turn up. */
    void abandon(String why) {
        Attempt waiting = attempt;
        if (waiting != null) {
            answer(waiting, new Undecided(why));
        }
    }

    /** Answers one that waited for too long: it may still turn up. */
    void expire(String why) {
        Attempt waiting = attempt;
        if (waiting != null && waiting.isOverdue(agenda.nowMs())) {
            answer(waiting, new Undecided(why.isEmpty() ? "no answer in time" : why));
        }
    }

    /** Answers what the history answers; else the commit that is to follow what is effective here. */
    Optional<Entry> next() {
        Attempt waiting = attempt;
        if (waiting == null) {
            return Optional.empty();
        }
        Optional<Proposal.Result> result = waiting.result(keeper.effective(), keeper.recent());
        if (result.isPresent()) {
            answer(waiting, result.get());
            return Optional.empty();
        }
        if (keeper.effective().isBlank()) {
            return Optional.empty();
        }
        Optional<Entry> entry = waiting.entryBehind(keeper.effective(), nodeId, sequence++);
        if (entry.isEmpty()) {
            answer(waiting, new Proposal.Refused("one change registers or removes one node, and this one several"));
        }
        return entry;
    }

    /** Says the commit that waits, if it is time to: first to the leader, then to any node, which passes it on. */
    void say(Entry entry) throws IOException {
        Attempt waiting = attempt;
        if (waiting == null || !waiting.isToBeSaid(agenda.nowMs())) {
            return;
        }
        boolean isFirst = waiting.say(agenda.nowMs()) == 0;
        Propose propose = new Propose(entry, false);
        if (agenda.isLeading()) {
            leadership.onPropose(nodeId, propose);
            next(); // where this node alone is the majority, that was all
        } else if (isFirst && hearing.isLed(agenda.nowMs())) {
            peers.tell(hearing.leader(), propose);
        } else {
            peers.tellAnyOther(propose);
        }
    }

    /** Another node wants something. Who does not lead passes it on once: perhaps the sender alone cannot reach the leader. */
    void onPropose(int from, Propose propose, Effective here) throws IOException {
        if (agenda.isLeading()) {
            leadership.onPropose(from, propose);
        } else if (!propose.passedOn()) {
            if (hearing.isLedByOtherThan(from, agenda.nowMs())) {
                peers.tell(hearing.leader(), new Propose(propose.entry(), true));
            }
            peers.tell(from, here);
        }
    }

    private void answer(Attempt waiting, Proposal.Result result) {
        attempt = null;
        waiting.answer(result);
    }
}
