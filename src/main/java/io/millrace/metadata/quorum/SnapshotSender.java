package io.millrace.metadata.quorum;

import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.quorum.Message.FetchSnapshotChunk;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.SnapshotChunk;
import io.millrace.metadata.quorum.Message.SnapshotHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Sends snapshots of this node's log, one chunk per request, so that neither the network nor this thread is occupied for
 * long. A transfer consists of the records of one state, however far the log advances in the meantime. Owned by the
 * {@link QuorumNode}.
 */
final class SnapshotSender {
    /** A chunk is larger only if it consists of a single record. */
    static final int MAX_CHUNK_BYTES = 512 << 10;

    /** Each transfer keeps a state in the heap. Further nodes get no response, and ask again. */
    static final int MAX_TRANSFERS = 4;

    static final long IDLE_TIMEOUT_MS = 5_000;

    private static final int MAX_PARTITIONS_PER_RECORD = 2_000;

    private final QuorumLog quorumLog;
    private final Peers peers;
    private final QuorumState quorumState;
    private final Map<Integer, Transfer> transfers = new HashMap<>();
    private long nextTransferId;

    /** A snapshot that one node is fetching. It is kept after its last chunk, which may be lost. */
    private static final class Transfer {
        private final SnapshotHeader header;
        private final List<MetadataChange> records;
        private long lastFetchMs;
        private boolean lastChunkSent;

        Transfer(SnapshotHeader header, List<MetadataChange> records, long nowMs) {
            this.header = header;
            this.records = records;
            this.lastFetchMs = nowMs;
        }
    }

    /** @param firstTransferId random, so that a restarted node does not repeat an ID */
    SnapshotSender(QuorumLog quorumLog, Peers peers, QuorumState quorumState, long firstTransferId) {
        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
        this.nextTransferId = firstTransferId;
    }

    /**
     * Sends the first chunk of a snapshot.
     *
     * @param nonce present if the snapshot is the response to a bootstrap request
     */
    void send(int to, OptionalLong nonce) {
        Transfer running = transfers.get(to);
        if (running != null && !running.lastChunkSent && running.header.nonce().equals(nonce)) {
            // A node repeats its request until a chunk arrives. A new transfer would invalidate the one it has begun.
            sendChunk(to, running, 0);
            return;
        }
        transfers.remove(to);
        if (transfers.size() >= MAX_TRANSFERS) {
            transfers.values().removeIf(transfer -> transfer.lastChunkSent);
        }
        if (transfers.size() < MAX_TRANSFERS) {
            Transfer transfer = begin(nonce);
            transfers.put(to, transfer);
            sendChunk(to, transfer, 0);
        }
    }

    void onFetchChunk(int from, FetchSnapshotChunk request) {
        Transfer transfer = transfers.get(from);
        if (transfer != null && transfer.header.transferId() == request.transferId()) {
            transfer.lastFetchMs = quorumState.nowMs();
            sendChunk(from, transfer, request.offset());
        }
    }

    /** Releases the transfers that are no longer being fetched. */
    void tick() {
        transfers.values().removeIf(transfer -> quorumState.nowMs() - transfer.lastFetchMs >= IDLE_TIMEOUT_MS);
    }

    private Transfer begin(OptionalLong nonce) {
        Snapshot snapshot = quorumLog.snapshot();
        MetadataLogState log = snapshot.logState();
        List<MetadataChange> records = new ArrayList<>();
        for (MetadataChange change : log.state().toChanges()) {
            if (change instanceof TopicCreated created
                    && created.topic().partitions().size() > MAX_PARTITIONS_PER_RECORD) {
                split(created.topic(), records);
            } else {
                records.add(change);
            }
        }
        SnapshotHeader header = new SnapshotHeader(
                nextTransferId++,
                records.size(),
                log.last(),
                log.voters(),
                snapshot.committed(),
                snapshot.recent(),
                nonce);
        return new Transfer(header, records, quorumState.nowMs());
    }

    private static void split(TopicRegistration topic, List<MetadataChange> records) {
        List<PartitionRegistration> all = topic.partitions();
        for (int from = 0; from < all.size(); from += MAX_PARTITIONS_PER_RECORD) {
            List<PartitionRegistration> part =
                    all.subList(from, Math.min(all.size(), from + MAX_PARTITIONS_PER_RECORD));
            records.add(
                    from == 0
                            ? new TopicCreated(new TopicRegistration(topic.id(), topic.name(), topic.overrides(), part))
                            : new PartitionsAdded(topic.id(), part));
        }
    }

    private void sendChunk(int to, Transfer transfer, int offset) {
        List<MetadataChange> records = transfer.records;
        int end = offset;
        for (long bytes = 0; end < records.size(); end++) {
            bytes += quorumLog.encodedBytes(records.get(end));
            if (bytes > MAX_CHUNK_BYTES && end > offset) {
                break;
            }
        }
        transfer.lastChunkSent |= end == records.size();
        peers.send(to, new SnapshotChunk(transfer.header, offset, records.subList(offset, end)));
    }
}
