package io.millrace.feature.queues.state;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.InternalTopicService;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;

/**
 * Routes state requests to the share coordinator of each share-partition, and retries until they succeed or time out.
 * Creates the state topic on first use. Thread-safe because it has no mutable state.
 */
public final class RoutedShareStates implements ShareStateStore {
    private static final long CALL_TIMEOUT_MS = 7_000;
    private static final long RETRY_TIMEOUT_MS = 15_000;
    private static final Backoff BACKOFF = new Backoff(20, 500);

    private final Vertx vertx;
    private final Clock clock;
    private final PeerCalls peers;
    private final InternalTopicService topics;

    public RoutedShareStates(Vertx vertx, Clock clock, PeerCalls peers, InternalTopicService topics) {
        this.vertx = vertx;
        this.clock = clock;
        this.peers = peers;
        this.topics = topics;
    }

    /** Serves state requests from all brokers, including this one, from the local coordinator shards. */
    public static Future<Void> serve(PeerCalls peers, ClusterView cluster, CoordinatorDirectory<ShareEvent> shards) {
        return peers.serve(
                ShareStateMessages.COMMAND,
                command -> cluster.image()
                        .topic(InternalTopics.SHARE_GROUP_STATE)
                        .flatMap(topic -> shards.find(partition(topic, command)))
                        .map(shard -> shard.submit(command))
                        .orElseGet(() -> Future.succeededFuture(Outcome.refused(
                                Reason.NOT_COORDINATOR,
                                "This broker is not the share coordinator for " + command.key() + "."))));
    }

    private static int partition(TopicRegistration topic, ShareCommand command) {
        return ShardHash.partitionOf(
                command.key().coordinatorKey(), topic.partitions().size());
    }

    @Override
    public Future<Outcome<ShareState>> send(ShareCommand command) {
        Promise<Outcome<ShareState>> answer = ((ContextInternal) vertx.getOrCreateContext()).promise();
        attempt(command, answer, clock.nowNanos() + RETRY_TIMEOUT_MS * 1_000_000, BACKOFF.initialMs());
        return answer.future();
    }

    private void attempt(ShareCommand command, Promise<Outcome<ShareState>> answer, long deadlineNanos, long pauseMs) {
        topics.ensure(InternalTopics.SHARE_GROUP_STATE)
                .compose(topic -> topic instanceof Outcome.Done<TopicRegistration> done
                        ? sendOnce(done.value(), command)
                        : Future.succeededFuture(new Outcome.Refused<ShareState>(topic.error())))
                .onComplete(done -> {
                    Outcome<ShareState> outcome = done.succeeded()
                            ? done.result()
                            : Outcome.refused(Reason.UNKNOWN_SERVER_ERROR, String.valueOf(done.cause()));
                    if (isRetriable(outcome) && clock.nowNanos() < deadlineNanos) {
                        vertx.setTimer(
                                pauseMs, later -> attempt(command, answer, deadlineNanos, BACKOFF.nextMs(pauseMs)));
                    } else {
                        answer.complete(outcome);
                    }
                });
    }

    private Future<Outcome<ShareState>> sendOnce(TopicRegistration topic, ShareCommand command) {
        return peers.call(
                topic.leaderOf(partition(topic, command)), ShareStateMessages.COMMAND, command, CALL_TIMEOUT_MS);
    }

    /**
     * Returns whether the error is retriable: a failure to reach the coordinator rather than a rejection of the
     * request.
     */
    private static boolean isRetriable(Outcome<ShareState> outcome) {
        return outcome instanceof Outcome.Refused<ShareState> refused
                && switch (refused.error().reason()) {
                    case INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, POLICY_VIOLATION -> false;
                    default -> true;
                };
    }
}
