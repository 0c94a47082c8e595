package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.quorum.Message.BootstrapResponse;
import io.millrace.metadata.quorum.Message.CatchUp;
import io.millrace.metadata.quorum.Message.FetchSnapshotChunk;
import io.millrace.metadata.quorum.Message.Snapshot;
import io.millrace.metadata.quorum.Message.SnapshotChunk;
import io.millrace.metadata.quorum.Message.SnapshotHeader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the chunks of one snapshot at a time, in order, and assembles them in memory. Owned by the {@link QuorumNode}.
 *
 * <p>The result is the message that the sender would have sent in one piece, and nothing is written before it is
 * complete. To the rest of the protocol, a transfer is therefore a delayed message, and an abandoned one is a lost message.
 */
final class SnapshotReceiver {
    private static final long RESEND_INTERVAL_MS = 300;
    private static final long STALL_TIMEOUT_MS = 2_000;

    private final QuorumLog quorumLog;
    private final Peers peers;
    private final QuorumState quorumState;
    private @Nullable Progress progress;
    private long requestedAtMs;

    /** @param state the result of the first {@code records} records */
    private record Progress(int sender, SnapshotHeader header, int records, ClusterState state, long atMs) {
        boolean isContinuedBy(int from, SnapshotChunk chunk) {
            return from == sender && chunk.offset() == records && chunk.header().equals(header);
        }
    }

    SnapshotReceiver(QuorumLog quorumLog, Peers peers, QuorumState quorumState) {
        this.quorumLog = quorumLog;
        this.peers = peers;
        this.quorumState = quorumState;
    }

    boolean isReceiving() {
        return progress != null;
    }

    void cancel() {
        progress = null;
    }

    /** Adds a chunk if it is the next one. Returns a {@link Snapshot} or {@link BootstrapResponse} after the last one. */
    Optional<CatchUp> onChunk(int from, SnapshotChunk chunk) {
        SnapshotHeader header = chunk.header();
        long nowMs = quorumState.nowMs();
        Progress before =
                progress != null ? progress : new Progress(from, header, 0, MetadataLogState.EMPTY.state(), nowMs);
        if (!before.isContinuedBy(from, chunk) || !quorumLog.isMissing(header.last())) {
            return Optional.empty();
        }
        ClusterState state = before.state().apply(chunk.records());
        int records = before.records() + chunk.records().size();
        if (records < header.recordCount()) {
            progress = new Progress(from, header, records, state, nowMs);
            quorumState.onSnapshotProgress(header.last());
            requestNext(progress);
            return Optional.empty();
        }
        progress = null;
        MetadataLogState log = new MetadataLogState(
                header.last(), header.voters(), state.withVersion(header.last().version()));
        Snapshot snapshot = new Snapshot(log, header.committed(), header.recent());
        return Optional.of(
                header.nonce().isPresent()
                        ? new BootstrapResponse(header.nonce().getAsLong(), snapshot)
                        : snapshot);
    }

    /** Repeats a request that may have been lost, or abandons a transfer that has stalled or is no longer needed. */
    void tick() {
        Progress current = progress;
        if (current == null) {
            return;
        }
        long nowMs = quorumState.nowMs();
        if (nowMs - current.atMs() >= STALL_TIMEOUT_MS
                || !quorumLog.isMissing(current.header().last())) {
            cancel();
        } else if (nowMs - requestedAtMs >= RESEND_INTERVAL_MS) {
            requestNext(current);
        }
    }

    private void requestNext(Progress current) {
        requestedAtMs = quorumState.nowMs();
        peers.send(current.sender(), new FetchSnapshotChunk(current.header().transferId(), current.records()));
    }
}
