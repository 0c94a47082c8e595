package io.millrace.coordinator.transaction.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.coordinator.transaction.AddPartitions;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.transaction.TransactionCheck;
import io.millrace.partition.transaction.TransactionVerification;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Routes verification requests to the transaction's coordinator. Thread-safe because it has no mutable state. */
public final class RoutedTransactionVerification implements TransactionVerification {
    private static final long TIMEOUT_MS = 5_000;

    private final ClusterView cluster;
    private final PeerCalls peers;

    public RoutedTransactionVerification(ClusterView cluster, PeerCalls peers) {
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts serving verification requests for the transactional IDs that this broker coordinates. */
    public static Future<Void> serve(PeerCalls peers, TransactionService here) {
        return peers.serve(
                TransactionMessages.CHECK,
                check -> here.addPartitions(new AddPartitions(
                                check.transactionalId(),
                                new ProducerIdentity(check.producerId(), check.producerEpoch()),
                                check.partitions(),
                                check.addsPartitions() ? Transaction.EPOCH_FOR_EACH : 0,
                                !check.addsPartitions()))
                        .map(Outcome::done));
    }

    @Override
    public Future<List<Optional<OperationError>>> check(TransactionCheck check) {
        Outcome<Integer> coordinator = coordinator(check.transactionalId());
        return new PeerSplit<>(check.partitions(), partition -> coordinator)
                .send((broker, all) -> peers.call(broker, TransactionMessages.CHECK, check, TIMEOUT_MS), Optional::of);
    }

    private Outcome<Integer> coordinator(String transactionalId) {
        return cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .map(topic -> topic.leaderOf(ShardHash.partitionOf(
                        transactionalId, topic.partitions().size())))
                .filter(Outcome.Done.class::isInstance)
                .orElseGet(() -> Outcome.refused(
                        Reason.COORDINATOR_NOT_AVAILABLE,
                        "The coordinator of transactional ID '" + transactionalId
                                + "' is not available. Retry shortly."));
    }
}
