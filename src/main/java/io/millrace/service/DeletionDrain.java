package io.millrace.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.TopicDrain;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.Unsettled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles a topic before it is deleted, so that a restore has nothing to find out. In rounds, it closes the partitions to producers,
 * has the coordinators abort the ongoing transactions, and waits for the markers and for the responses to the stored appends.
 *
 * <p>It stores nothing. A kept log shows for itself whether a transaction stayed open, and the partitions open again if no deletion
 * follows. Thread-safe because it has no mutable state.
 */
public final class DeletionDrain implements TopicDrain {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionDrain.class);

    /** So that an offline partition or coordinator cannot block a deletion. */
    private static final long MAX_DRAIN_MS = 3_000;

    private static final long CALL_TIMEOUT_MS = 1_000;
    private static final long PAUSE_MS = 20;
    private static final long REOPEN_MS = 10_000;

    private static final PeerRequest<List<TopicId>, Unsettled> CLOSE = new PeerRequest<>("close-for-deletion") {};
    private static final PeerRequest<Abort, Boolean> ABORT = new PeerRequest<>("abort-for-deletion") {};

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final PeerCalls peers;

    private record Abort(List<String> topics, List<Long> producerIds) {}

    public DeletionDrain(Vertx vertx, Clock clock, ClusterView cluster, PeerCalls peers) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts serving the requests of all brokers, as a replica and as a coordinator. */
    public Future<Void> serve(HostedPartitions partitions, TransactionService coordinator) {
        return peers.serve(CLOSE, topics -> close(partitions, topics))
                .compose(served -> peers.serve(ABORT, request -> abort(coordinator, request)));
    }

    @Override
    public Future<Void> drain(List<TopicRegistration> topics, long maxMs) {
        return topics.isEmpty()
                ? Future.succeededFuture()
                : round(topics, clock.monotonicMs() + Math.min(maxMs, MAX_DRAIN_MS));
    }

    private Future<Void> round(List<TopicRegistration> topics, long deadlineMs) {
        List<Integer> brokers = cluster.image().reachableNodeIds();
        List<TopicId> ids = topics.stream().map(TopicRegistration::id).toList();
        return peers.callEach(brokers, CLOSE, ids, callTimeoutMs(deadlineMs)).compose(responses -> {
            Unsettled left = Unsettled.sum(responses.values());
            if (responses.size() == brokers.size() && left.equals(Unsettled.NOTHING)) {
                return Future.succeededFuture();
            }
            if (clock.monotonicMs() >= deadlineMs) {
                LOG.warn(
                        "Deleting {} without a complete drain: {} of {} brokers responded, and {} transactions are open",
                        topics.stream().map(TopicRegistration::name).toList(),
                        responses.size(),
                        brokers.size(),
                        left.transactions().size());
                return Future.succeededFuture();
            }
            return abortOngoing(topics, left.transactions(), callTimeoutMs(deadlineMs))
                    .compose(asked -> vertx.timer(PAUSE_MS))
                    .compose(paused -> round(topics, deadlineMs));
        });
    }

    private long callTimeoutMs(long deadlineMs) {
        return Math.max(PAUSE_MS, Math.min(CALL_TIMEOUT_MS, deadlineMs - clock.monotonicMs()));
    }

    /** Aborts the ongoing transactions of these producers that include one of the topics. A log lacks the transactional ID, so all coordinators are asked. */
    Future<?> abortOngoing(List<TopicRegistration> topics, List<Long> producers, long timeoutMs) {
        List<Integer> coordinators = cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .filter(states -> !producers.isEmpty())
                .map(TopicRegistration::leaders)
                .orElse(List.of());
        Abort request = new Abort(topics.stream().map(TopicRegistration::name).toList(), producers);
        return peers.callEach(coordinators, ABORT, request, timeoutMs);
    }

    private Future<Outcome<Unsettled>> close(HostedPartitions partitions, List<TopicId> topics) {
        Context caller = vertx.getOrCreateContext();
        Object token = new Object();
        List<HostedPartition> closing =
                topics.stream().flatMap(id -> partitions.ofTopic(id).stream()).toList();
        vertx.setTimer(
                REOPEN_MS,
                timer -> topics.forEach(id -> partitions.ofTopic(id).forEach(hosted -> hosted.reopen(token))));
        return Future.all(closing.stream()
                        .map(hosted -> hosted.closeForDeletion(caller, token))
                        .toList())
                .map(all -> Outcome.done(Unsettled.sum(all.list())));
    }

    /** A transaction that has been prepared in the meantime keeps its outcome. */
    private static Future<Outcome<Boolean>> abort(TransactionService coordinator, Abort request) {
        Set<String> topics = Set.copyOf(request.topics());
        return coordinator
                .list(new ListTransactions(
                        Set.of(TransactionState.ONGOING), Set.copyOf(request.producerIds()), -1, Optional.empty()))
                .compose(Steps.ifDone(ongoing -> Future.all(ongoing.transactions().stream()
                                .filter(listed -> listed.transaction().partitions().stream()
                                        .anyMatch(partition -> topics.contains(partition.topic())))
                                .map(listed -> abort(coordinator, listed))
                                .toList())
                        .map(Outcome.done(true))));
    }

    /** The new epoch makes the producer's commit fail, as after a timeout. */
    private static Future<?> abort(TransactionService coordinator, ListTransactions.Listed listed) {
        LOG.info(
                "Aborting the transaction of '{}', because it has written to a topic that is deleted",
                listed.transactionalId());
        return coordinator.end(
                listed.transactionalId(), listed.transaction().producer(), false, Transaction.EPOCH_FOR_EACH);
    }
}
