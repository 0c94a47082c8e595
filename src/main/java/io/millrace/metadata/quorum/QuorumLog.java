package io.millrace.metadata.quorum;

import io.millrace.common.Invariants;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.AppendResponse;
import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.Rejected;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.VoteRequest;
import io.millrace.metadata.quorum.Message.VoteResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The passive half of a {@link QuorumNode}: guards the local metadata log, handles vote and append requests, and tracks
 * the commit position. Owned by that node.
 *
 * <p>Invariants: the log's last position never decreases; the log never advances to a position in a term below the last
 * one voted in; and the committed log is a prefix of every future committed log.
 */
final class QuorumLog {
    private static final int NO_NODE = -1;

    /** Each append is one fsync. For more entries than this, one atomic write is assumed to be faster. */
    private static final int MAX_SEPARATE_APPENDS = 64;

    private final MetadataLog metadataLog;
    private final Consumer<MetadataLogState> onCommitted;
    private final RecentEntryIds recent = new RecentEntryIds();
    private MetadataLogState committed = MetadataLogState.EMPTY;
    /** The highest term that any node is known to have voted in. */
    private long highestSeenTerm;
    /** The candidate that this node voted for, if the vote was cast by this process. */
    private int votedFor = NO_NODE;

    /**
     * Wraps an open log.
     *
     * @param onCommitted called whenever the commit position advances
     */
    QuorumLog(MetadataLog metadataLog, Consumer<MetadataLogState> onCommitted) {
        this.metadataLog = metadataLog;
        this.onCommitted = onCommitted;
    }

    MetadataLogState tail() {
        return metadataLog.tail();
    }

    MetadataLogState committed() {
        return committed;
    }

    RecentEntryIds recent() {
        return recent;
    }

    /** Returns the current term of this log. Writes from lower terms are rejected. */
    long term() {
        return Math.max(metadataLog.votedTerm(), tail().last().term());
    }

    /** Records a term that another node has voted in. */
    void observeTerm(long term) {
        highestSeenTerm = Math.max(highestSeenTerm, term);
    }

    /** Returns the highest term that any node is known to have voted in. A new term must be higher. */
    long highestTerm() {
        return Math.max(term(), highestSeenTerm);
    }

    /** Votes for this node. */
    void voteForSelf(long term) throws IOException {
        metadataLog.recordVote(term);
        votedFor = NO_NODE;
    }

    VoteResponse voteResponse(long term) {
        ClusterState state = tail().state();
        boolean changed = !state.withVersion(0).equals(MetadataLogState.EMPTY.state());
        String clusterId =
                tail().isEmpty() ? metadataLog.clusterIdOfLogs() : state.image().clusterId();
        return new VoteResponse(term, tail().last(), tail().voters(), clusterId, changed);
    }

    Snapshot snapshot() {
        return new Snapshot(tail(), committed.last(), recent.toList());
    }

    /**
     * Handles a vote request. A repeated request from the same candidate is granted again.
     */
    Message handleVoteRequest(int from, VoteRequest request) throws IOException {
        boolean again = request.term() == metadataLog.votedTerm() && from == votedFor;
        if (!again && request.term() <= term()) {
            return new Rejected(term());
        }
        if (!again) {
            metadataLog.recordVote(request.term());
            votedFor = from;
        }
        return voteResponse(request.term());
    }

    /** Handles an append request. Returns empty if preceding entries are missing. */
    Optional<Message> handleAppendRequest(AppendRequest request) throws IOException {
        Entry entry = request.entry();
        EntryId entryId = entry.id();
        if (entryId.term() < term()) {
            return Optional.of(new Rejected(term()));
        }
        EntryId last = tail().last();
        if (last.covers(entryId)) {
            return Optional.of(new AppendResponse(last));
        }
        boolean follows = last.equals(entry.base());
        if (!follows || !acceptsSnapshotFrom(entryId.term())) {
            return Optional.empty();
        }
        appendEntry(entry);
        return Optional.of(new AppendResponse(entryId));
    }

    /** Appends the next entry. Its existence proves that the previous entry is committed, unless it starts a term. */
    void appendEntry(Entry entry) throws IOException {
        MetadataLogState before = tail();
        metadataLog.append(entry);
        recent.add(entry.id());
        if (!entry.startsTerm()) {
            markCommitted(before);
        }
    }

    List<Entry> entriesAfter(EntryId position) throws IOException {
        return metadataLog.entriesAfter(position);
    }

    int encodedBytes(MetadataChange change) {
        return metadataLog.encodedBytes(change);
    }

    /** Returns the entries that continue this log. None continue an empty log, which has to start with a snapshot. */
    List<Entry> continuationIn(Entries response) {
        EntryId last = tail().last();
        return tail().isEmpty()
                ? List.of()
                : response.entries().stream()
                        .dropWhile(entry -> !entry.base().equals(last))
                        .toList();
    }

    /**
     * Appends fetched entries under the same condition as a snapshot that ends with them: the term of the last one must
     * not be stale. Returns false if nothing changed.
     */
    boolean appendFetched(Entries response) throws IOException {
        List<Entry> missing = continuationIn(response);
        if (missing.isEmpty() || missing.get(missing.size() - 1).id().term() < term()) {
            return false;
        }
        if (missing.size() <= MAX_SEPARATE_APPENDS && missing.get(0).id().term() >= term()) {
            for (Entry entry : missing) {
                appendEntry(entry);
            }
        } else {
            appendAtomically(missing);
        }
        onMajority(response.committed());
        return true;
    }

    /** Appends entries of which the first ones may be from stale terms. Even after a crash, the log ends in none of those. */
    void appendAtomically(List<Entry> entries) throws IOException {
        EntryId last = entries.get(entries.size() - 1).id();
        Invariants.check(last.term() >= term(), "entry term %d is below the current term %d", last.term(), term());
        metadataLog.appendAtomically(entries);
        entries.forEach(entry -> recent.add(entry.id()));
    }

    /**
     * Returns whether a snapshot from this term may be accepted from any node. An empty log accepts only a term that
     * this node voted in, because that term started with everything the node may have acknowledged before it lost its
     * log.
     */
    boolean acceptsSnapshotFrom(long term) {
        return !tail().isEmpty() || metadataLog.votedTerm() == term;
    }

    /** Installs a more up-to-date snapshot unless its term is stale. Returns false if nothing changed. */
    boolean installSnapshot(Snapshot snapshot) throws IOException {
        EntryId last = snapshot.logState().last();
        if (last.term() < term() || !last.isAfter(tail().last())) {
            return false;
        }
        metadataLog.installSnapshot(snapshot.logState());
        recent.replaceBy(snapshot.recent());
        if (snapshot.committed().equals(last)) {
            markCommitted(snapshot.logState());
        }
        return true;
    }

    /** Installs a snapshot followed by an entry that the caller created or read. */
    void installSnapshot(MetadataLogState base, Entry entry, List<EntryId> recentIds) throws IOException {
        Invariants.check(
                entry.id().term() >= term(),
                "entry term %d is below the current term %d",
                entry.id().term(),
                term());
        metadataLog.installSnapshot(base.with(entry));
        recent.replaceBy(recentIds);
        recent.add(entry.id());
        if (!entry.startsTerm()) {
            markCommitted(base);
        }
    }

    /**
     * Marks the log as committed if the given position, which is on a majority, is its last entry. Any other position
     * is ignored.
     */
    void onMajority(EntryId entryId) {
        if (tail().last().equals(entryId)) {
            markCommitted(tail());
        }
    }

    /** Returns whether the position is past the end of this log. */
    boolean isMissing(EntryId commit) {
        return commit.isAfter(tail().last());
    }

    private void markCommitted(MetadataLogState snapshot) {
        if (snapshot.last().version() > committed.last().version()) {
            committed = snapshot;
            onCommitted.accept(snapshot);
        }
    }
}
