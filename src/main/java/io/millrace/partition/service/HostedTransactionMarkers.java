package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.AppendOutcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** Writes transaction markers to the partitions that this broker leads. Thread-safe because it has no mutable state. */
public final class HostedTransactionMarkers implements TransactionMarkers {
    private static final short EPOCH_PER_TRANSACTION = 2;

    private final Vertx vertx;
    private final Clock clock;
    private final PartitionLookup lookup;
    private final int timeoutMs;

    /**
     * Creates a writer for the partitions of {@code directory}.
     *
     * @param timeoutMs how long a marker may wait for the in-sync replicas
     */
    public HostedTransactionMarkers(
            Vertx vertx, Clock clock, HostedPartitions directory, ClusterView cluster, int timeoutMs) {
        this.vertx = vertx;
        this.clock = clock;
        this.lookup = new PartitionLookup(directory, cluster);
        this.timeoutMs = timeoutMs;
    }

    @Override
    public Future<List<Optional<OperationError>>> write(TransactionMarker marker) {
        Context caller = vertx.getOrCreateContext();
        long deadlineNanos = clock.nowNanos() + timeoutMs * 1_000_000L;
        List<Future<Optional<OperationError>>> written = marker.partitions().stream()
                .map(partition -> write(caller, marker, partition, deadlineNanos))
                .toList();
        return Future.all(written).map(all -> all.list());
    }

    private Future<Optional<OperationError>> write(
            Context caller, TransactionMarker marker, TopicPartition partition, long deadlineNanos) {
        Optional<HostedPartition> hosted = lookup.hosted(TopicId.ZERO, partition.topic(), partition.partition());
        if (hosted.isEmpty()) {
            return Future.succeededFuture(
                    Optional.of(lookup.notHostedError(TopicId.ZERO, partition.topic(), partition.partition())));
        }
        boolean bumped = marker.transactionVersion() >= EPOCH_PER_TRANSACTION;
        return hosted.get()
                .coordinatorAppends()
                .appendMarker(caller, marker.toBatch(clock.nowMs()), bumped, deadlineNanos)
                .map(HostedTransactionMarkers::errorOf);
    }

    private static Optional<OperationError> errorOf(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Rejected refused ? Optional.of(refused.error()) : Optional.empty();
    }
}
