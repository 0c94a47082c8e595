package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.concurrent.UseCases;
import io.millrace.coordinator.group.command.DrainOffsets;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.TopicDrain;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.Unsettled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles a topic before it is deleted, so that a restore has nothing to find out. In rounds, it closes the partitions to producers
 * and the group coordinators to transactional offsets, has the transaction coordinators abort the ongoing transactions, and waits for
 * the markers and for the responses to the stored appends.
 *
 * <p>It stores nothing. A kept log shows for itself whether a transaction stayed open, pending offsets keep the outcome of their
 * transaction, and the topic opens again if no deletion follows. Thread-safe because it has no mutable state.
 */
public final class DeletionDrain implements TopicDrain {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionDrain.class);

    /** So that an offline partition or coordinator cannot block a deletion. */
    private static final long MAX_DRAIN_MS = 3_000;

    /** The limit while a transaction is known to be open. It outlasts the failover of a coordinator. */
    private static final long MAX_TRANSACTION_WAIT_MS = 15_000;

    private static final long CALL_TIMEOUT_MS = 1_000;
    private static final long PAUSE_MS = 20;
    private static final long REOPEN_MS = 10_000;

    private static final Unsettled NO_RESPONSE = new Unsettled(true, List.of());

    private static final PeerRequest<List<TopicId>, Unsettled> CLOSE = new PeerRequest<>("close-for-deletion") {};
    private static final PeerRequest<List<TopicId>, Unsettled> OFFSETS = new PeerRequest<>("pending-offsets") {};
    private static final PeerRequest<Abort, Boolean> ABORT = new PeerRequest<>("abort-for-deletion") {};

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final PeerCalls peers;

    /** Selects the ongoing transactions that include one of the topics. Without producer IDs, it selects those of all producers. */
    private record Abort(List<String> topics, List<Long> producerIds) {}

    public DeletionDrain(Vertx vertx, Clock clock, ClusterView cluster, PeerCalls peers) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts serving the requests of all brokers, as a replica and as a coordinator. */
    public Future<Void> serve(
            HostedPartitions partitions, CoordinatorDirectory<GroupEvent> groups, TransactionService coordinator) {
        Context timers = vertx.getOrCreateContext();
        return peers.serve(
                        CLOSE,
                        topics -> sum(List.of(
                                        close(partitions, topics, timers), drainOffsets(groups, topics, REOPEN_MS)))
                                .map(Outcome::done))
                .compose(served -> peers.serve(
                        OFFSETS, topics -> drainOffsets(groups, topics, 0).map(Outcome::done)))
                .compose(served -> peers.serve(ABORT, request -> abort(coordinator, request)));
    }

    @Override
    public Future<Void> drain(List<TopicRegistration> topics, long maxMs) {
        if (topics.isEmpty()) {
            return Future.succeededFuture();
        }
        return UseCases.run(vertx, () -> {
            settle(topics.stream().map(TopicRegistration::name).toList(), idsWithViews(topics), maxMs);
            return null;
        });
    }

    /** Returns the producers whose open transactions have offsets for a topic or its views, as far as the brokers respond. */
    public Future<List<Long>> producersWithOffsets(TopicRegistration topic) {
        return peers.callEach(
                        cluster.image().reachableNodeIds(), OFFSETS, idsWithViews(List.of(topic)), CALL_TIMEOUT_MS)
                .map(responses -> Unsettled.sum(responses.values()).transactions());
    }

    /** Views have offsets of their own. */
    private List<TopicId> idsWithViews(List<TopicRegistration> topics) {
        return topics.stream()
                .flatMap(topic -> Stream.concat(
                        Stream.of(topic.id()),
                        cluster.image().views().of(topic.id()).stream().map(ViewRegistration::id)))
                .toList();
    }

    private void settle(List<String> names, List<TopicId> ids, long maxMs) {
        List<String> written = Stream.concat(names.stream(), Stream.of(InternalTopics.CONSUMER_OFFSETS))
                .toList();
        long startMs = clock.monotonicMs();
        long deadlineMs = startMs + Math.min(maxMs, MAX_DRAIN_MS);
        boolean open = false;
        boolean swept = false;
        while (true) {
            List<Integer> brokers = cluster.image().reachableNodeIds();
            Map<Integer, Unsettled> responses = await(peers.callEach(brokers, CLOSE, ids, callTimeoutMs(deadlineMs)));
            Unsettled left = Unsettled.sum(responses.values());
            boolean settled = responses.size() == brokers.size() && left.equals(Unsettled.NOTHING);
            // A missing response does not disprove the open transactions of an earlier round.
            open = !left.transactions().isEmpty() || (open && !settled);
            deadlineMs = startMs + Math.min(maxMs, open ? MAX_TRANSACTION_WAIT_MS : MAX_DRAIN_MS);
            // Only the coordinators know the transactions whose records have not arrived or are no longer in the log.
            // Once is enough, because later ones can write nothing.
            swept = swept || abort(new Abort(names, List.of()), callTimeoutMs(deadlineMs));
            if (settled && swept) {
                return;
            }
            if (clock.monotonicMs() >= deadlineMs) {
                LOG.warn(
                        "Deleting {} without a complete drain: {} of {} brokers responded, and {} transactions are open",
                        names,
                        responses.size(),
                        brokers.size(),
                        left.transactions().size());
                return;
            }
            abortOngoing(written, left.transactions(), callTimeoutMs(deadlineMs));
            await(vertx.timer(PAUSE_MS));
        }
    }

    private long callTimeoutMs(long deadlineMs) {
        return Math.clamp(deadlineMs - clock.monotonicMs(), PAUSE_MS, CALL_TIMEOUT_MS);
    }

    /** Aborts the ongoing transactions of these producers that include one of the topics. A step of a use case. */
    void abortOngoing(List<String> topics, List<Long> producers, long timeoutMs) {
        if (!producers.isEmpty()) {
            abort(new Abort(topics, producers), timeoutMs);
        }
    }

    /** A log lacks the transactional ID, so all coordinators are asked. Returns whether all have done it. */
    private boolean abort(Abort request, long timeoutMs) {
        List<Integer> coordinators = cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .map(TopicRegistration::leaders)
                .orElse(List.of());
        Map<Integer, Boolean> responses = await(peers.callEach(coordinators, ABORT, request, timeoutMs));
        return responses.size() == coordinators.size() && !responses.containsValue(false);
    }

    /** The timer has a context of its own, because it outlasts the use case that calls its own broker. */
    private Future<Unsettled> close(HostedPartitions partitions, List<TopicId> topics, Context timers) {
        Context caller = vertx.getOrCreateContext();
        Object token = new Object();
        timers.runOnContext(_ -> vertx.setTimer(
                REOPEN_MS,
                timer -> topics.forEach(id -> partitions.ofTopic(id).forEach(hosted -> hosted.reopen(token)))));
        return sum(topics.stream()
                .flatMap(id -> partitions.ofTopic(id).stream())
                .map(hosted -> hosted.closeForDeletion(caller, token))
                .toList());
    }

    /** A shard that waits for its replicas must not hold back what the others and the partitions have found. */
    private static Future<Unsettled> drainOffsets(
            CoordinatorDirectory<GroupEvent> groups, List<TopicId> topics, long closeMs) {
        DrainOffsets command = new DrainOffsets(Set.copyOf(topics), closeMs);
        return sum(groups.all().stream()
                .map(shard -> shard.submit(command)
                        .map(outcome -> outcome.fold(
                                reply -> new Unsettled(false, List.copyOf(reply.producerIds())),
                                error -> error.reason() == Reason.NOT_COORDINATOR ? Unsettled.NOTHING : NO_RESPONSE))
                        .timeout(CALL_TIMEOUT_MS / 2, TimeUnit.MILLISECONDS)
                        .otherwise(NO_RESPONSE))
                .toList());
    }

    private static Future<Unsettled> sum(List<Future<Unsettled>> parts) {
        return Future.all(parts).map(all -> Unsettled.sum(all.list()));
    }

    /** Returns whether all are aborted. A transaction that has been prepared in the meantime keeps its outcome. */
    private Future<Outcome<Boolean>> abort(TransactionService coordinator, Abort request) {
        Set<String> topics = Set.copyOf(request.topics());
        ListTransactions ongoing = new ListTransactions(
                Set.of(TransactionState.ONGOING), Set.copyOf(request.producerIds()), -1, Optional.empty());
        return UseCases.attempt(vertx, () -> {
            List<Future<Boolean>> aborted = require(coordinator.list(ongoing)).transactions().stream()
                    .filter(listed -> listed.transaction().includesAny(topics))
                    .map(listed -> abort(coordinator, listed))
                    .toList();
            return !await(Future.all(aborted)).list().contains(false);
        });
    }

    /** The new epoch makes the producer's commit fail, as after a timeout. */
    private static Future<Boolean> abort(TransactionService coordinator, ListTransactions.Listed listed) {
        LOG.info(
                "Aborting the transaction of '{}', because it has records or offsets of a topic that is deleted",
                listed.transactionalId());
        return coordinator
                .end(listed.transactionalId(), listed.transaction().producer(), false, Transaction.EPOCH_FOR_EACH)
                .map(Outcome.Done.class::isInstance);
    }
}
