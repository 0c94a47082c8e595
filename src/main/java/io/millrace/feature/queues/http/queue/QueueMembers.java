package io.millrace.feature.queues.http.queue;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.feature.HttpContext;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.service.GroupCreation;
import io.millrace.feature.queues.service.GroupDefaults;
import io.millrace.http.AsyncLoop;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps one member in the share group of each queue that is in use. The member stands for all clients on all brokers, and
 * its session times out when they stop. Every heartbeat is a join, which is idempotent, so no broker owns the member.
 * Thread-safe because the map is concurrent.
 */
final class QueueMembers {
    private static final BrokerCall<QueueName, Assignment> HEARTBEAT =
            BrokerCall.of("queue-heartbeat", QueueName.class, Assignment.class).inPath("group", "topic");
    private static final ClientIdentity CLIENT = new ClientIdentity("http-queue", "/http");
    private static final int HEARTBEAT_TIMEOUT_MS = 5_000;

    /** The first join of a cluster creates two internal topics. */
    private static final int JOIN_TIMEOUT_MS = 30_000;

    private static final int MAX_CONCURRENT_LOADS = 64;

    private final Vertx vertx;
    private final Clock clock;
    private final HttpContext http;
    private final RoutedShares shares;
    private final Function<String, ShareConfig> configs;

    /** The latest heartbeat of each queue. An entry is removed when it fails, or after half a session. */
    private final Map<QueueId, Heartbeat> heartbeats = new ConcurrentHashMap<>();

    /** @param loaded completes with whether the leaders have loaded all partitions */
    private record Heartbeat(long sentMs, Future<Boolean> loaded) {}

    record QueueName(String group, String topic) {}

    record Assignment(Map<String, Integer> partitionCounts) {}

    QueueMembers(
            Vertx vertx, Clock clock, HttpContext http, RoutedShares shares, Function<String, ShareConfig> configs) {
        this.vertx = vertx;
        this.clock = clock;
        this.http = http;
        this.shares = shares;
        this.configs = configs;
        http.forwarded().register(HEARTBEAT, (queue, caller) -> heartbeatOnCoordinator(queue.group(), queue.topic()));
    }

    /** Completes on the caller's context when the queue can be used. Sends a heartbeat if one is due. */
    Future<Void> join(QueueId queue) {
        ShareConfig config = configs.apply(queue.groupId());
        Heartbeat latest = heartbeats.get(queue);
        if (latest != null
                && (!latest.loaded().isComplete()
                        || clock.monotonicMs() - latest.sentMs() < config.heartbeatIntervalMs())) {
            Promise<Boolean> here = ((ContextInternal) vertx.getOrCreateContext()).promise();
            latest.loaded().onComplete(here);
            return here.future().mapEmpty();
        }
        // Once the session has ended, the group may have been reset.
        boolean loaded = latest != null
                && clock.monotonicMs() - latest.sentMs() < config.sessionTimeoutMs() / 2
                && latest.loaded().succeeded()
                && latest.loaded().result();
        Heartbeat next = new Heartbeat(
                clock.monotonicMs(),
                awaitAssignment(queue).compose(assigned -> loaded ? Future.succeededFuture(true) : load(queue)));
        heartbeats.put(queue, next);
        return next.loaded()
                .onSuccess(done -> vertx.setTimer(
                        Math.max(1, config.sessionTimeoutMs() / 2), due -> heartbeats.remove(queue, next)))
                .onFailure(failure -> heartbeats.remove(queue, next))
                .mapEmpty();
    }

    private Future<Void> awaitAssignment(QueueId queue) {
        PollDeadline deadline = new PollDeadline(vertx, clock, JOIN_TIMEOUT_MS);
        return AsyncLoop.whileTrue(() -> heartbeat(queue).map(false).recover(failure -> {
            boolean retriable = failure instanceof RequestRejectedException rejected
                    && rejected.problem().code().status() >= 500;
            ClusterView cluster = http.services().cluster();
            boolean exists = cluster.image().topic(queue.topicId()).isPresent();
            // Without a quorum, no other broker can become the coordinator.
            return retriable && exists && !cluster.isQuorumLost() && deadline.remainingMs() > 0
                    ? deadline.pause().map(true)
                    : Future.failedFuture(failure);
        }));
    }

    /** Fails until the group has state for all partitions. */
    private Future<Void> heartbeat(QueueId queue) {
        Promise<Assignment> here = ((ContextInternal) vertx.getOrCreateContext()).promise();
        http.services()
                .coordinators()
                .ofGroup(queue.groupId())
                .compose(coordinator -> http.forwarded()
                        .call(
                                Problems.valueOf(coordinator).nodeId(),
                                HEARTBEAT,
                                new QueueName(queue.groupId(), queue.topic()),
                                HEARTBEAT_TIMEOUT_MS))
                .onComplete(here);
        return here.future().map(Assignment::partitionCounts).compose(counts -> {
            return counts.getOrDefault(queue.topicId().toString(), 0) >= queue.partitionCount()
                    ? Future.succeededFuture()
                    : Future.failedFuture(new RequestRejectedException(
                            ProblemCode.NOT_READY,
                            "Share group '" + queue.groupId() + "' has not initialized all partitions of topic '"
                                    + queue.topic() + "' yet. Retry shortly."));
        });
    }

    private Future<Assignment> heartbeatOnCoordinator(String groupId, String topic) {
        Map<String, String> overrides =
                http.services().cluster().image().dynamicConfigs().groups().getOrDefault(groupId, Map.of());
        ShareGroupHeartbeat heartbeat = new ShareGroupHeartbeat(
                groupId,
                ShareGroupHeartbeat.SESSIONLESS_PREFIX + topic,
                ShareGroupHeartbeat.JOIN_EPOCH,
                Optional.empty(),
                CLIENT,
                Optional.of(List.of(topic)),
                !overrides.containsKey("share.auto.offset.reset"));
        return new GroupCreation(http.mutatingServices(), GroupDefaults.QUEUE)
                .submit(groupId, heartbeat)
                .map(outcome -> {
                    if (outcome instanceof Outcome.Refused<?> refused
                            && refused.error().reason() == OperationError.Reason.GROUP_ID_NOT_FOUND) {
                        throw new RequestRejectedException(
                                ProblemCode.ILLEGAL_STATE,
                                refused.error().message() + " Use another name for the queue.");
                    }
                    return new Assignment(Problems.valueOf(outcome).assignment().orElse(List.of()).stream()
                            .collect(Collectors.toMap(
                                    assigned -> assigned.topicId().toString(),
                                    assigned -> assigned.partitions().size())));
                });
    }

    /** Lets the leaders load the partitions, so that a receive without a wait finds their records. An offline one blocks no other. */
    private Future<Boolean> load(QueueId queue) {
        AtomicBoolean all = new AtomicBoolean(true);
        return AsyncLoop.inBatches(
                        queue.partitions(),
                        MAX_CONCURRENT_LOADS,
                        partition -> shares.load(queue.groupId(), partition)
                                .onSuccess(outcome -> all.compareAndSet(true, outcome instanceof Outcome.Done<Long>)))
                .map(done -> all.get());
    }
}
