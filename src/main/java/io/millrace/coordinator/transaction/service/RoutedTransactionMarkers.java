package io.millrace.coordinator.transaction.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Routes transaction markers to the leaders of their partitions. Thread-safe because it has no mutable state. */
public final class RoutedTransactionMarkers implements TransactionMarkers {
    /** Longer than a leader waits for its in-sync replicas. */
    private static final long TIMEOUT_MS = 10_000;

    private final ClusterView cluster;
    private final PeerCalls peers;

    public RoutedTransactionMarkers(ClusterView cluster, PeerCalls peers) {
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts serving marker requests for the partitions that this broker leads. */
    public static Future<Void> serve(PeerCalls peers, TransactionMarkers here) {
        return peers.serve(
                TransactionMessages.MARKERS, marker -> here.write(marker).map(Outcome::done));
    }

    @Override
    public Future<List<Optional<OperationError>>> write(TransactionMarker marker) {
        return new PeerSplit<>(marker.partitions(), cluster.image()::leaderOf)
                .send(
                        (leader, part) -> peers.call(
                                leader, TransactionMessages.MARKERS, marker.withPartitions(part), TIMEOUT_MS),
                        Optional::of);
    }
}
