package io.millrace.cluster.register;

import io.millrace.cluster.quorum.Entry;
import io.millrace.cluster.quorum.JournalKeeper;
import io.millrace.cluster.quorum.JournalState;
import io.millrace.cluster.quorum.Message.Fetch;
import io.millrace.cluster.quorum.Peers;
import io.millrace.cluster.quorum.Stamp;
import io.millrace.cluster.register.HeadAnswer.Empty;
import io.millrace.cluster.register.HeadAnswer.Holds;
import io.millrace.cluster.register.HeadAnswer.Swapped;
import io.millrace.cluster.register.HeadAnswer.Unknown;
import io.millrace.cluster.register.Step.Fetching;
import io.millrace.cluster.register.Step.Reading;
import io.millrace.cluster.register.Step.Swapping;
import io.millrace.cluster.register.Step.SwappingStart;
import java.io.IOException;
import java.util.Optional;

/**
 * Follows the head register: reads it, replicates its entry to a majority, and appends this node's entry after that
 * one. If the register lags behind the metadata logs, {@link TermStart} takes over. Owned by the {@link RegisterWay}.
 *
 * <pre>
 *   Reading ──holds an entry──► (Fetching, if entries are missing) ──► Replicating ──► committed
 *   Swapping ──compare-and-set succeeded───────────────────────────────────▲
 * </pre>
 */
final class HeadFollower {
    private final JournalKeeper keeper;
    private final Peers peers;
    private final HeadPort register;
    private final Agenda agenda;
    private final Rounds rounds;
    private final TermStart terms;

    HeadFollower(JournalKeeper keeper, Peers peers, HeadPort register, Agenda agenda, Rounds rounds, TermStart terms) {
        this.keeper = keeper;
        this.peers = peers;
        this.register = register;
        this.agenda = agenda;
        this.rounds = rounds;
        this.terms = terms;
    }

    /** Returns whether this node can assume that the register holds its last committed entry. */
    boolean isCurrent() {
        JournalState tail = keeper.tail();
        return !tail.isBlank()
                && tail.last().equals(keeper.effective().last())
                && tail.last().term() >= terms.highestKnown()
                && !agenda.isRefreshDue();
    }

    void read() {
        agenda.become(new Reading());
        register.read();
    }

    /** Tries to append an entry after the one that the register is assumed to hold. */
    void put(Entry entry) {
        agenda.become(new Swapping(entry));
        register.swap(Optional.of(entry.base()), entry);
    }

    /** Handles a response from the register. */
    void onAnswer(HeadAnswer answer) throws IOException {
        if (agenda.step() instanceof Reading) {
            onRead(answer);
        } else if (agenda.step() instanceof Swapping swapping) {
            onSwapped(swapping.entry(), answer);
        } else if (agenda.step() instanceof SwappingStart) {
            agenda.rest();
            agenda.refresh(); // regardless of the result, the register's current value decides
        }
    }

    private void onRead(HeadAnswer answer) throws IOException {
        if (answer instanceof Unknown unknown) {
            agenda.waitFor(unknown.why());
            agenda.rest();
            agenda.pause();
        } else if (answer instanceof Empty) {
            terms.startWhereDue(Optional.empty());
        } else if (answer instanceof Holds holds) {
            Entry head = holds.entry();
            if (head.stamp().term() < terms.highestKnown()) {
                terms.startWhereDue(Optional.of(head.stamp()));
            } else {
                follow(head);
            }
        }
    }

    /** Replicates the register's entry to a majority, unless it is known to be committed. */
    private void follow(Entry head) throws IOException {
        Stamp last = keeper.tail().last();
        if (keeper.effective().last().covers(head.stamp())) {
            agenda.settle();
        } else if (last.equals(head.stamp())) {
            rounds.replicate(head);
        } else if (last.equals(head.base())) {
            keeper.take(head);
            rounds.replicate(head);
        } else if (last.covers(head.stamp())) {
            agenda.rest(); // the register has advanced since: read it again
        } else {
            agenda.become(new Fetching(head));
            agenda.waitFor("this broker has not caught up with the metadata log up to entry " + head.stamp());
            peers.tellAnyOther(new Fetch());
        }
    }

    private void onSwapped(Entry entry, HeadAnswer answer) throws IOException {
        agenda.rest();
        boolean writable =
                entry.stamp().term() >= keeper.term() && keeper.tail().last().equals(entry.base());
        if (answer instanceof Swapped && writable) {
            keeper.take(entry);
            rounds.replicate(entry);
        } else {
            agenda.refresh();
        }
    }
}
