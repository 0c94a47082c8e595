package io.millrace.feature.queues.partition;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.coordinator.group.monitor.BlockingRecord;
import io.millrace.feature.queues.coordinator.KeyOrderingStats;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.Optional;

/** Asks partition leaders which record blocks a group that is ordered by key. Immutable. */
public record BlockingRecords(PeerCalls peers, ClusterView cluster) {
    private static final PeerRequest<ShareKey, Optional<BlockingRecord>> KIND =
            new PeerRequest<>("share-blocking-record") {};

    /** Shorter than the group monitor waits for the lag. */
    private static final long TIMEOUT_MS = 1_000;

    /** Starts serving requests from all brokers. */
    public Future<Void> serve(ShareService shares) {
        return peers.serve(
                KIND,
                key -> shares.orderingStats(key.groupId(), new PartitionId(key.topicId(), key.partition()))
                        .map(stats -> Outcome.done(stats.flatMap(BlockingRecords::of))));
    }

    /** The result is also empty if the leader is down. */
    public Future<Optional<BlockingRecord>> find(ShareKey key) {
        return peers.call(cluster.image().leaderOf(key.topicId(), key.partition()), KIND, key, TIMEOUT_MS)
                .map(outcome -> outcome.fold(found -> found, error -> Optional.empty()));
    }

    /** A backlog has waiting records for every key. Several keys therefore count together only if their records fail. */
    private static Optional<BlockingRecord> of(KeyOrderingStats stats) {
        long failing = stats.blockingKeys().stream()
                .filter(key -> key.inBackoff() || key.deliveries() > 1)
                .mapToLong(key -> key.waiting() + 1L)
                .sum();
        return stats.blockingKeys().stream()
                .filter(key -> key.deliveries() > 0
                        && (key.state() == RecordState.ACQUIRED || key.state() == RecordState.AVAILABLE))
                .findFirst()
                .map(key -> {
                    long heldBack = Math.max(failing, key.waiting() + 1L);
                    boolean fillsLookAhead = stats.full() && heldBack >= stats.records() / 2;
                    return new BlockingRecord(key.offset(), key.waiting(), fillsLookAhead ? Long.MAX_VALUE : heldBack);
                });
    }
}
