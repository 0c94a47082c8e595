package io.millrace.metadata.quorum;

import java.util.HashSet;
import java.util.Set;

/** Tracks the replication of one entry to a majority. Owned by its {@link QuorumNode}. */
public final class ReplicationRound {
    private final Entry entry;
    private final Set<Integer> holders = new HashSet<>();

    /** Creates a round for an entry that is already in the local log. */
    public ReplicationRound(Entry entry, int self) {
        this.entry = entry;
        holders.add(self);
    }

    public Entry entry() {
        return entry;
    }

    public boolean lacks(int nodeId) {
        return !holders.contains(nodeId);
    }

    public void onAppended(int from, EntryId last) {
        if (last.covers(entry.stamp())) {
            holders.add(from);
        }
    }

    public boolean isDone() {
        return entry.hasMajority(holders);
    }

    @Override
    public String toString() {
        return "entry %s is replicated on brokers %s, but committing it requires a majority of voters %s"
                .formatted(entry.stamp(), holders, entry.votersAfter());
    }
}
