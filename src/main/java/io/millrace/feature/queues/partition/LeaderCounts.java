package io.millrace.feature.queues.partition;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.ShareCounts;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.Optional;

/** Queries partition leaders for the counts of a share group's records, and for the bounds that it has reached. Immutable. */
public record LeaderCounts(PeerCalls peers, ClusterView cluster) {
    private static final PeerRequest<Request, Optional<Report>> KIND = new PeerRequest<>("share-counts") {};

    /** Longer than a leader waits for a share partition to load. */
    private static final long LOAD_TIMEOUT_MS = 10_000;

    /** Shorter than the group monitor waits for the lag. */
    private static final long MONITOR_TIMEOUT_MS = 1_000;

    /**
     * The counts of a partition.
     *
     * @param archiving the failed records that have yet to be written to the DLQ
     * @param bound names the bound that holds back its waiting records, if one does
     */
    public record Report(ShareCounts counts, long archiving, Optional<String> bound) {}

    /** @param loads whether the leader loads a partition that no consumer is using */
    private record Request(ShareKey key, boolean loads) {}

    /** Starts serving requests from all brokers. */
    public Future<Void> serve(ShareService shares) {
        return peers.serve(
                KIND,
                request -> shares.counts(
                        request.key().groupId(),
                        new PartitionId(request.key().topicId(), request.key().partition()),
                        request.loads()));
    }

    /** Returns the counts of a partition, or empty if the group has not started consuming it. */
    public Future<Outcome<Optional<Report>>> counts(ShareKey key) {
        return call(new Request(key, true), LOAD_TIMEOUT_MS);
    }

    /** Returns the bound that is reached. The result is also empty if the leader is down. */
    public Future<Optional<String>> bound(ShareKey key) {
        return call(new Request(key, false), MONITOR_TIMEOUT_MS)
                .map(outcome -> outcome.fold(report -> report.flatMap(Report::bound), error -> Optional.empty()));
    }

    private Future<Outcome<Optional<Report>>> call(Request request, long timeoutMs) {
        return peers.call(
                cluster.image().leaderOf(request.key().topicId(), request.key().partition()), KIND, request, timeoutMs);
    }
}
