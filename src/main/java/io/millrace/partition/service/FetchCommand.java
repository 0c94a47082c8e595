package io.millrace.partition.service;

import io.millrace.common.ReaderId;
import io.millrace.common.TopicId;
import java.util.List;
import java.util.Optional;

/**
 * A fetch from multiple partitions.
 *
 * @param maxWaitMs how long to wait for {@code minBytes}; 0 responds immediately
 * @param maxBytes the limit across all partitions; the first non-empty partition still returns one whole batch
 * @param clientRack the rack of a client that can fetch from followers (KIP-392), "" if unspecified; empty for a client
 *     that fetches only from leaders
 * @param reader the reader for which retention waits
 */
public record FetchCommand(
        FetchIsolation isolation,
        int minBytes,
        int maxBytes,
        int maxWaitMs,
        List<PartitionRead> reads,
        Optional<String> clientRack,
        FetchPurpose purpose,
        ReaderId reader) {

    /** Creates a fetch for an anonymous reader. */
    public FetchCommand(
            FetchIsolation isolation,
            int minBytes,
            int maxBytes,
            int maxWaitMs,
            List<PartitionRead> reads,
            Optional<String> clientRack,
            FetchPurpose purpose) {
        this(isolation, minBytes, maxBytes, maxWaitMs, reads, clientRack, purpose, ReaderId.ANONYMOUS);
    }

    /** Creates a fetch for a client. */
    public FetchCommand(
            FetchIsolation isolation,
            int minBytes,
            int maxBytes,
            int maxWaitMs,
            List<PartitionRead> reads,
            Optional<String> clientRack) {
        this(isolation, minBytes, maxBytes, maxWaitMs, reads, clientRack, FetchPurpose.CLIENT);
    }
    /** Creates a fetch that only leaders serve. */
    public FetchCommand(
            FetchIsolation isolation, int minBytes, int maxBytes, int maxWaitMs, List<PartitionRead> reads) {
        this(isolation, minBytes, maxBytes, maxWaitMs, reads, Optional.empty());
    }

    /** Returns a copy with different partitions. */
    public FetchCommand withReads(List<PartitionRead> others) {
        return new FetchCommand(isolation, minBytes, maxBytes, maxWaitMs, others, clientRack, purpose, reader);
    }

    /** Returns a copy that does not wait, for when there is already something to return. */
    public FetchCommand withoutWait() {
        return new FetchCommand(isolation, minBytes, maxBytes, 0, reads, clientRack, purpose, reader);
    }

    /**
     * One partition of a fetch.
     *
     * @param currentLeaderEpoch the leader epoch known to the client, or -1
     * @param lastFetchedEpoch the epoch of the reader's last record, or -1 (KIP-595 divergence)
     */
    public record PartitionRead(
            TopicId topicId,
            String topic,
            int partition,
            long offset,
            int maxBytes,
            int currentLeaderEpoch,
            int lastFetchedEpoch) {}
}
