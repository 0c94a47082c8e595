package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.JournalsElect;
import io.millrace.metadata.quorum.Message.Append;
import io.millrace.metadata.quorum.Message.Appended;
import io.millrace.metadata.quorum.Message.History;
import io.millrace.metadata.quorum.Message.Prepare;
import io.millrace.metadata.quorum.Message.Promised;
import io.millrace.metadata.quorum.Message.Refused;
import io.millrace.common.Invariants;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The passive half of a {@link QuorumNode}: guards the local metadata log, handles vote and append requests, and tracks
 * the commit position. Owned by that node.
 *
 * <p>Invariants: the log's last position never decreases; the log accepts no entry from a term below the last one voted
 * in; and the committed log is a prefix of every future committed log.
 */
public final class QuorumLog {
    private static final int NOBODY = -1;

    private final MetadataLog metadataLog;
    private final Consumer<MetadataLogState> onEffective;
    private final RecentEntryIds recent = new RecentEntryIds();
    private MetadataLogState effective = MetadataLogState.BLANK;
    /** The highest term that any node is known to have voted in. */
    private long heardTerm;
    /** The candidate that this node voted for, if the vote was cast by this process. */
    private int wordOwner = NOBODY;

    /**
     * Creates a keeper for an open log.
     *
     * @param onEffective called whenever the commit position advances
     */
    QuorumLog(MetadataLog metadataLog, Consumer<MetadataLogState> onEffective) {
        this.metadataLog = metadataLog;
        this.onEffective = onEffective;
    }

    public MetadataLogState tail() {
        return metadataLog.tail();
    }

    public MetadataLogState effective() {
        return effective;
    }

    public RecentEntryIds recent() {
        return recent;
    }

    /** Returns the current term of this log. Writes from lower terms are rejected. */
    public long term() {
        return Math.max(metadataLog.promisedTerm(), tail().last().term());
    }

    /** Records a term that another node has voted in. */
    void hear(long term) {
        heardTerm = Math.max(heardTerm, term);
    }

    /** Returns the highest term that any node is known to have voted in. A new term must be higher. */
    long highestTerm() {
        return Math.max(term(), heardTerm);
    }

    /** Returns whether the log has switched to leader election, whether or not that entry is committed. */
    boolean isOfElections() {
        return tail().state().journalsElect();
    }

    /** Votes for this node. */
    public void promise(long term) throws IOException {
        metadataLog.promise(term);
        wordOwner = NOBODY;
    }

    public Promised promised(long term) {
        ClusterState state = tail().state();
        ClusterState blank = MetadataLogState.BLANK.state();
        ClusterState founded = blank.apply(List.of(new JournalsElect()));
        boolean changed = !state.at(0).equals(blank) && !state.at(0).equals(founded.at(0));
        return new Promised(term, tail().last(), tail().voters(), state.image().clusterId(), changed);
    }

    History history() {
        return new History(tail(), effective.last(), recent.toList());
    }

    /**
     * Handles a vote request. A repeated request from the same candidate is granted again. Returns empty for a legacy
     * request once this log has switched to leader election.
     */
    Optional<Message> prepare(int from, Prepare prepare) throws IOException {
        if (!prepare.elected() && isOfElections()) {
            return Optional.empty();
        }
        boolean again = prepare.term() == metadataLog.promisedTerm() && from == wordOwner;
        if (!again && prepare.term() <= term()) {
            return Optional.of(new Refused(term()));
        }
        if (!again) {
            metadataLog.promise(prepare.term());
            wordOwner = from;
        }
        return Optional.of(promised(prepare.term()));
    }

    /** Handles an append request. Returns empty if preceding entries are missing. */
    Optional<Message> append(Append request) throws IOException {
        Entry entry = request.entry();
        EntryId entryId = entry.stamp();
        if (entryId.term() < term()) {
            return Optional.of(new Refused(term()));
        }
        EntryId last = tail().last();
        if (last.covers(entryId)) {
            return Optional.of(new Appended(last));
        }
        boolean follows = last.equals(entry.base());
        if (!follows || !trusts(entryId.term())) {
            return Optional.empty();
        }
        take(entry);
        return Optional.of(new Appended(entryId));
    }

    /** Appends the next entry. Its existence proves that the previous entry is committed, unless it starts a term. */
    public void take(Entry entry) throws IOException {
        MetadataLogState before = tail();
        metadataLog.append(entry);
        recent.add(entry.stamp());
        if (!entry.startsTerm()) {
            becomeEffective(before);
        }
    }

    /**
     * Returns whether a snapshot from this term may be accepted from any node. An empty log accepts only a term that
     * this node voted in, because that term started with everything the node may have acknowledged before it lost its
     * log.
     */
    public boolean trusts(long term) {
        return !tail().isBlank() || metadataLog.promisedTerm() == term;
    }

    /** Installs a more up-to-date snapshot unless its term is stale. Returns false if nothing changed. */
    public boolean install(History history) throws IOException {
        EntryId last = history.journal().last();
        if (last.term() < term() || !last.isAfter(tail().last())) {
            return false;
        }
        metadataLog.install(history.journal());
        recent.replaceBy(history.recent());
        if (history.effective().equals(last)) {
            becomeEffective(history.journal());
        }
        return true;
    }

    /** Installs a snapshot followed by an entry that the caller created or read. */
    public void install(MetadataLogState base, Entry entry, List<EntryId> recentStamps) throws IOException {
        Invariants.check(
                entry.stamp().term() >= term(),
                "entry term %d is below the current term %d",
                entry.stamp().term(),
                term());
        metadataLog.install(base.with(entry));
        recent.replaceBy(recentStamps);
        recent.add(entry.stamp());
        if (!entry.startsTerm()) {
            becomeEffective(base);
        }
    }

    /**
     * Marks the log as committed if the given position, which is on a majority, is its last entry. Any other position
     * is ignored.
     */
    public void onMajority(EntryId entryId) {
        if (tail().last().equals(entryId)) {
            becomeEffective(tail());
        }
    }

    /** Returns whether the position is past the end of this log. */
    boolean isMissing(EntryId commit) {
        return commit.isAfter(tail().last());
    }

    private void becomeEffective(MetadataLogState history) {
        if (history.last().version() > effective.last().version()) {
            effective = history;
            onEffective.accept(history);
        }
    }
}
