package io.millrace.coordinator.transaction.service;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.EndOffsetTransaction;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Routes markers for group partitions through the group coordinators, because the marker makes transactional offset
 * commits take effect. All other markers go directly to their partitions. Thread-safe because it has no mutable state.
 */
public final class GroupTransactionMarkers implements TransactionMarkers {
    private static final short EPOCH_PER_TRANSACTION = 2;

    private final TransactionMarkers partitions;
    private final CoordinatorDirectory<GroupEvent> groups;

    /**
     * Creates the router.
     *
     * @param partitions the writer for all partitions except those of group coordinators
     */
    public GroupTransactionMarkers(TransactionMarkers partitions, CoordinatorDirectory<GroupEvent> groups) {
        this.partitions = partitions;
        this.groups = groups;
    }

    @Override
    public Future<List<Optional<OperationError>>> write(TransactionMarker marker) {
        List<TopicPartition> others = marker.partitions().stream()
                .filter(partition -> !isOffsetsPartition(partition))
                .toList();
        List<Future<Optional<OperationError>>> ended = marker.partitions().stream()
                .filter(GroupTransactionMarkers::isOffsetsPartition)
                .map(partition -> end(marker, partition))
                .toList();
        return partitions
                .write(marker.withPartitions(others))
                .compose(written -> Future.all(ended)
                        .map(all -> inOrder(marker.partitions(), written, all.<Optional<OperationError>>list())));
    }

    private static boolean isOffsetsPartition(TopicPartition partition) {
        return partition.topic().equals(InternalTopics.CONSUMER_OFFSETS);
    }

    private Future<Optional<OperationError>> end(TransactionMarker marker, TopicPartition partition) {
        EndOffsetTransaction end = new EndOffsetTransaction(
                marker.producerId(),
                marker.producerEpoch(),
                marker.coordinatorEpoch(),
                marker.commit(),
                marker.transactionVersion() >= EPOCH_PER_TRANSACTION);
        return groups.find(partition.partition())
                .map(shard -> shard.submit(end).map(GroupTransactionMarkers::errorOf))
                .orElseGet(() -> Future.succeededFuture(Optional.of(new OperationError(
                        OperationError.Reason.NOT_LEADER,
                        "this broker is not the leader of " + partition + "; retry on the leader"))));
    }

    private static Optional<OperationError> errorOf(Outcome<EndOffsetTransaction.Reply> outcome) {
        return outcome instanceof Outcome.Refused<EndOffsetTransaction.Reply> refused
                ? Optional.of(refused.error())
                : Optional.empty();
    }

    private static List<Optional<OperationError>> inOrder(
            List<TopicPartition> asked, List<Optional<OperationError>> written, List<Optional<OperationError>> ended) {
        List<Optional<OperationError>> merged = new ArrayList<>(asked.size());
        int nextWritten = 0;
        int nextEnded = 0;
        for (TopicPartition partition : asked) {
            merged.add(isOffsetsPartition(partition) ? ended.get(nextEnded++) : written.get(nextWritten++));
        }
        return merged;
    }
}
