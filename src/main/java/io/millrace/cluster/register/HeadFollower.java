package io.millrace.cluster.register;

import io.millrace.cluster.register.HeadRegisterResult.Empty;
import io.millrace.cluster.register.HeadRegisterResult.Holds;
import io.millrace.cluster.register.HeadRegisterResult.Swapped;
import io.millrace.cluster.register.HeadRegisterResult.Unknown;
import io.millrace.cluster.register.Step.Fetching;
import io.millrace.cluster.register.Step.Reading;
import io.millrace.cluster.register.Step.Swapping;
import io.millrace.cluster.register.Step.SwappingStart;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message.FetchSnapshot;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
import java.io.IOException;
import java.util.Optional;

/**
 * Follows the head register: reads it, replicates its entry to a majority, and appends this node's entry after that
 * one. If the register lags behind the metadata logs, {@link TermStart} takes over. Owned by the {@link RegisterOrdering}.
 *
 * <pre>
 *   Reading ──holds an entry──► (Fetching, if entries are missing) ──► Replicating ──► committed
 *   Swapping ──compare-and-set succeeded───────────────────────────────────▲
 * </pre>
 */
final class HeadFollower {
    private final QuorumLog keeper;
    private final Peers peers;
    private final HeadPort register;
    private final RegisterState registerState;
    private final EntryReplicator entryReplicator;
    private final TermStart terms;

    HeadFollower(
            QuorumLog keeper,
            Peers peers,
            HeadPort register,
            RegisterState registerState,
            EntryReplicator entryReplicator,
            TermStart terms) {
        this.keeper = keeper;
        this.peers = peers;
        this.register = register;
        this.registerState = registerState;
        this.entryReplicator = entryReplicator;
        this.terms = terms;
    }

    /** Returns whether this node can assume that the register holds its last committed entry. */
    boolean isCurrent() {
        MetadataLogState tail = keeper.tail();
        return !tail.isEmpty()
                && tail.last().equals(keeper.committed().last())
                && tail.last().term() >= terms.highestKnown()
                && !registerState.isRefreshDue();
    }

    void read() {
        registerState.become(new Reading());
        register.read();
    }

    /** Tries to append an entry after the one that the register is assumed to hold. */
    void put(Entry entry) {
        registerState.become(new Swapping(entry));
        register.swap(Optional.of(entry.base()), entry);
    }

    /** Handles a response from the register. */
    void onAnswer(HeadRegisterResult answer) throws IOException {
        if (registerState.step() instanceof Reading) {
            onRead(answer);
        } else if (registerState.step() instanceof Swapping swapping) {
            onSwapped(swapping.entry(), answer);
        } else if (registerState.step() instanceof SwappingStart) {
            registerState.rest();
            registerState.refresh(); // regardless of the result, the register's current value decides
        }
    }

    private void onRead(HeadRegisterResult answer) throws IOException {
        if (answer instanceof Unknown unknown) {
            registerState.waitFor(unknown.why());
            registerState.rest();
            registerState.pause();
        } else if (answer instanceof Empty) {
            terms.startWhereDue(Optional.empty());
        } else if (answer instanceof Holds holds) {
            Entry head = holds.entry();
            if (head.id().term() < terms.highestKnown()) {
                terms.startWhereDue(Optional.of(head.id()));
            } else {
                follow(head);
            }
        }
    }

    /** Replicates the register's entry to a majority, unless it is known to be committed. */
    private void follow(Entry head) throws IOException {
        EntryId last = keeper.tail().last();
        if (keeper.committed().last().covers(head.id())) {
            registerState.settle();
        } else if (last.equals(head.id())) {
            entryReplicator.replicate(head);
        } else if (last.equals(head.base())) {
            keeper.appendEntry(head);
            entryReplicator.replicate(head);
        } else if (last.covers(head.id())) {
            registerState.rest(); // the register has advanced since: read it again
        } else {
            registerState.become(new Fetching(head));
            registerState.waitFor("this broker has not caught up with the metadata log up to entry " + head.id());
            peers.sendToRandomPeer(new FetchSnapshot());
        }
    }

    private void onSwapped(Entry entry, HeadRegisterResult answer) throws IOException {
        registerState.rest();
        boolean writable =
                entry.id().term() >= keeper.term() && keeper.tail().last().equals(entry.base());
        if (answer instanceof Swapped && writable) {
            keeper.appendEntry(entry);
            entryReplicator.replicate(entry);
        } else {
            registerState.refresh();
        }
    }
}
