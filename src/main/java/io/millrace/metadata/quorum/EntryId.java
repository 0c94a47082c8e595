package io.millrace.metadata.quorum;

/**
 * The position of an entry in the metadata log, and the identity of its proposer. Immutable.
 *
 * <p>Term and version, the equivalent of Raft's term and index, order all entries. Within a term each version is
 * assigned once, by the leader. A term starts after everything committed before it. Proposer and sequence distinguish
 * entries that were proposed for the same position.
 *
 * @param term increases with every election
 * @param version the image version after this entry
 * @param proposer the proposer's node ID
 * @param sequence never reused by a proposer, even after a restart
 */
public record EntryId(long term, long version, int proposer, long sequence) {
    /** The position of an empty log. */
    public static final EntryId NONE = new EntryId(0, 0, 0, 0);

    public boolean isAfter(EntryId other) {
        return term > other.term || (term == other.term && version > other.version);
    }

    /** Returns whether a log that ends at this position contains the given entry. Logs never diverge within a term. */
    public boolean covers(EntryId commit) {
        return equals(commit) || (term == commit.term && version > commit.version);
    }

    @Override
    public String toString() {
        return term + "." + version + "@" + proposer;
    }
}
