package io.millrace.metadata.quorum;

import java.io.IOException;

/**
 * Port to this node's on-disk metadata log. Owned by the owner of the {@link QuorumNode}. Every write is durable when
 * its method returns. After an exception, the write has either happened completely or not at all.
 */
public interface MetadataLog {
    /** Returns the state after the last entry, committed or not. */
    MetadataLogState tail();

    /** Returns the highest term that this node has voted in. Entries from lower terms are rejected. */
    long votedTerm();

    /** Persists a vote. A node votes once per term. */
    void recordVote(long term) throws IOException;

    /** Appends the entry that follows the last one. */
    void append(Entry entry) throws IOException;

    /** Replaces the log with a snapshot that is more up to date. */
    void installSnapshot(MetadataLogState history) throws IOException;
}
