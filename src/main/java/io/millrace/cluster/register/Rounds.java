package io.millrace.cluster.register;

import io.millrace.cluster.quorum.Entry;
import io.millrace.cluster.quorum.JournalKeeper;
import io.millrace.cluster.quorum.Message.Append;
import io.millrace.cluster.quorum.Message.Appended;
import io.millrace.cluster.quorum.Message.Effective;
import io.millrace.cluster.quorum.Peers;
import io.millrace.cluster.quorum.Round;
import io.millrace.cluster.quorum.Stamp;
import io.millrace.cluster.register.Step.Replicating;
import io.millrace.cluster.register.Step.Starting;
import io.millrace.cluster.register.Step.SwappingStart;
import java.util.Optional;

/**
 * Replicates an entry from the local log to a majority. The entry either is already in the register, or starts a term
 * and is written to the register afterwards. Owned by the {@link RegisterWay}.
 */
final class Rounds {
    private final int nodeId;
    private final JournalKeeper keeper;
    private final Peers peers;
    private final HeadPort head;
    private final Agenda agenda;

    Rounds(int nodeId, JournalKeeper keeper, Peers peers, HeadPort head, Agenda agenda) {
        this.nodeId = nodeId;
        this.keeper = keeper;
        this.peers = peers;
        this.head = head;
        this.agenda = agenda;
    }

    /** Starts replicating an entry that the register holds. */
    void replicate(Entry entry) {
        Round round = new Round(entry, nodeId);
        agenda.become(new Replicating(round));
        begin(round);
    }

    /** Starts replicating the first entry of a term. */
    void replicateStart(Optional<Stamp> observedHead, Entry start) {
        Round round = new Round(start, nodeId);
        agenda.become(new Starting(round, observedHead));
        begin(round);
    }

    private void begin(Round round) {
        peers.tellOthers(new Append(round.entry(), false));
        count(round);
    }

    /** Resends the entry to the nodes that have not acknowledged it. */
    void repeat() {
        agenda.step().pending().ifPresent(round -> peers.tell(round::lacks, new Append(round.entry(), false)));
    }

    /** Handles an append response. */
    void onAppended(int from, Appended appended) {
        agenda.step().pending().ifPresent(round -> {
            round.onAppended(from, appended.last());
            count(round);
        });
    }

    /** Ends the round if its entry is known by other means to be committed. */
    void endIfEffective() {
        if (agenda.step() instanceof Replicating replicating
                && keeper.effective().last().covers(replicating.round().entry().stamp())) {
            agenda.rest();
        }
    }

    private void count(Round round) {
        if (!round.isDone()) {
            return;
        }
        keeper.onMajority(round.entry().stamp());
        peers.tellOthers(new Effective(keeper.effective().last(), keeper.term(), false));
        if (agenda.step() instanceof Starting starting) {
            agenda.become(new SwappingStart());
            head.swap(starting.observedHead(), round.entry());
        } else {
            agenda.settle();
        }
    }
}
