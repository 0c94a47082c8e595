package io.millrace.metadata.quorum;

import io.millrace.metadata.MetadataChange;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The messages of the metadata quorum protocol. Any message may be lost, delayed, duplicated or reordered. Immutable.
 */
public sealed interface Message {
    /** A message with which a node obtains the part of the log that it lacks. */
    sealed interface CatchUp extends Message {}

    /** Append request. */
    record AppendRequest(Entry entry) implements Message {}

    /** Append response: the sender's log has everything up to this position in its term. */
    record AppendResponse(EntryId last) implements Message {}

    /** Rejection: the sender has already voted in the given term. */
    record Rejected(long votedTerm) implements Message {}

    /** Vote request. */
    record VoteRequest(long term) implements Message {}

    /**
     * Vote response: grants the vote and describes the sender's log.
     *
     * @param clusterId empty if the log does not contain it yet; for an empty log, {@link MetadataLog#clusterIdOfLogs}
     * @param changed whether the log has any entry that did more than start a term
     */
    record VoteResponse(long term, EntryId last, Set<Integer> voters, String clusterId, boolean changed)
            implements Message {
        public VoteResponse {
            voters = Set.copyOf(voters);
        }
    }

    /**
     * Asks for everything after the last entry of the sender's log. The response is {@link Entries} if the receiver has
     * retained them, and otherwise a snapshot.
     */
    record FetchEntries(EntryId after) implements CatchUp {}

    /**
     * Consecutive entries, up to the end of the sender's log.
     *
     * @param committed the sender's commit position
     */
    record Entries(List<Entry> entries, EntryId committed) implements CatchUp {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** Asks for the chunk of a snapshot that starts with the record at this offset. */
    record FetchSnapshotChunk(long transferId, int offset) implements CatchUp {}

    /** Part of a {@link Snapshot} or a {@link BootstrapResponse}. The first chunk is sent in place of that message. */
    record SnapshotChunk(SnapshotHeader header, int offset, List<MetadataChange> records) implements CatchUp {
        public SnapshotChunk {
            records = List.copyOf(records);
        }
    }

    /**
     * What all chunks of a snapshot have in common.
     *
     * @param transferId identifies the list of records that the offsets refer to
     * @param nonce present if the snapshot is the response to a {@link BootstrapRequest}
     */
    record SnapshotHeader(
            long transferId,
            int recordCount,
            EntryId last,
            Set<Integer> voters,
            EntryId committed,
            List<EntryId> recent,
            OptionalLong nonce) {
        public SnapshotHeader {
            voters = Set.copyOf(voters);
            recent = List.copyOf(recent);
        }
    }

    /** Snapshot request. */
    record FetchSnapshot() implements CatchUp {}

    /**
     * A snapshot of the sender's entire log.
     *
     * @param committed the sender's commit position
     * @param recent the positions of the most recent entries, in order
     */
    record Snapshot(MetadataLogState logState, EntryId committed, List<EntryId> recent) implements CatchUp {
        public Snapshot {
            recent = List.copyOf(recent);
        }
    }

    /**
     * Announces the sender's commit position. A receiver that lacks the entry should fetch it.
     *
     * @param term the highest term that the sender has voted in
     */
    record CommitNotice(EntryId last, long term) implements Message {}

    /** Pre-vote request from a node that has no leader. Non-binding. */
    record PreVoteRequest() implements Message {}

    /**
     * Pre-vote response: the sender has no other leader.
     *
     * @param term the highest term that the sender has voted in
     * @param logStatus the sender's log, described as in a vote response but without a term
     */
    record PreVoteResponse(long term, VoteResponse logStatus) implements Message {}

    /**
     * The leader's heartbeat.
     *
     * @param number incremented with each heartbeat
     * @param committed the leader's commit position
     */
    record Heartbeat(long term, long number, EntryId committed) implements Message {}

    /** Heartbeat response, with the last position in the sender's log. Not sent if the log is empty. */
    record HeartbeatResponse(long term, long number, EntryId last) implements Message {}

    /**
     * Snapshot request from a node with an empty log. The leader responds once it has confirmed its leadership with a
     * majority.
     */
    record BootstrapRequest(long nonce) implements Message {}

    /**
     * The response to the request with this nonce: a snapshot that includes everything committed at the time of the
     * request.
     */
    record BootstrapResponse(long nonce, Snapshot snapshot) implements CatchUp {}

    /**
     * Asks the leader to append an entry after its last one.
     *
     * @param forwarded whether a non-leader has already forwarded the proposal
     */
    record Propose(Entry entry, boolean forwarded) implements Message {}

    /** The sender has stepped down as leader or candidate. */
    record Resigned(long term) implements Message {}
}
