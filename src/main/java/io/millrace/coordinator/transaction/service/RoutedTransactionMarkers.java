package io.millrace.coordinator.transaction.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
        ClusterImage image = cluster.image();
        Map<TopicPartition, Optional<OperationError>> results = new HashMap<>();
        Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
        for (TopicPartition partition : marker.partitions()) {
            Outcome<Integer> leader = leader(image, partition);
            if (leader instanceof Outcome.Done<Integer> known) {
                byLeader.computeIfAbsent(known.value(), node -> new ArrayList<>())
                        .add(partition);
            } else {
                results.put(partition, Optional.of(leader.error()));
            }
        }
        List<Future<List<Optional<OperationError>>>> calls = new ArrayList<>();
        byLeader.forEach((node, partitions) ->
                calls.add(write(node, marker.withPartitions(partitions)).onSuccess(refusals -> {
                    for (int i = 0; i < partitions.size(); i++) {
                        results.put(partitions.get(i), refusals.get(i));
                    }
                })));
        return Future.all(calls)
                .map(all -> marker.partitions().stream().map(results::get).toList());
    }

    private static Outcome<Integer> leader(ClusterImage image, TopicPartition partition) {
        Optional<PartitionRegistration> registration =
                image.topic(partition.topic()).flatMap(topic -> topic.partition(partition.partition()));
        if (registration.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Partition " + partition + " does not exist.");
        }
        int leader = registration.get().leader();
        return image.brokers().containsKey(leader)
                ? Outcome.done(leader)
                : Outcome.refused(Reason.LEADER_NOT_AVAILABLE, partition + " currently has no leader.");
    }

    private Future<List<Optional<OperationError>>> write(int node, TransactionMarker marker) {
        return peers.call(node, TransactionMessages.MARKERS, marker, TIMEOUT_MS)
                .map(answer -> TransactionMessages.perPartitionResults(marker.partitions(), answer));
    }
}
