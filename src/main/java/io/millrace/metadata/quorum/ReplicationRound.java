package io.millrace.metadata.quorum;

import java.util.HashSet;
import java.util.Set;

/** Tracks the replication of one entry to a majority. Owned by its {@link QuorumNode}. */
public final class ReplicationRound {
    private final Entry entry;
    private final Set<Integer> ackedBy = new HashSet<>();

    /** Creates a round for an entry that is already in the local log. */
    public ReplicationRound(Entry entry, int self) {
        this.entry = entry;
        ackedBy.add(self);
    }

    public Entry entry() {
        return entry;
    }

    public boolean awaitsAckFrom(int nodeId) {
        return !ackedBy.contains(nodeId);
    }

    public void onAppendResponse(int from, EntryId last) {
        if (last.covers(entry.id())) {
            ackedBy.add(from);
        }
    }

    public boolean hasMajority() {
        return entry.hasMajority(ackedBy);
    }

    @Override
    public String toString() {
        return "entry %s is replicated on brokers %s, but committing it requires a majority of voters %s"
                .formatted(entry.id(), ackedBy, entry.votersAfter());
    }
}
