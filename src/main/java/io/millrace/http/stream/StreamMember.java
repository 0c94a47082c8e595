package io.millrace.http.stream;

import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.consumers.StreamConsumers;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The group member of a stream: a consumer that the group coordinator hosts only for its assignment. If the coordinator moves,
 * the stream rejoins at the new one. Owned by the connection's event loop.
 */
final class StreamMember {
    private static final Logger log = LoggerFactory.getLogger(StreamMember.class);

    /** How often a stream checks its assignment. */
    static final int CHECK_MS = 1_000;

    private static final long RETRY_MS = 200;

    private final Vertx vertx;
    private final StreamConsumers consumers;
    private final JoinedStreams joinedStreams;
    private final String groupId;
    private final CallerPermissions caller;

    /** The name of the current consumer, or empty until it has joined. */
    private String name = "";

    /** A previous consumer that must leave the group to free its partitions, or empty if there is none. */
    private String previousName = "";

    private boolean closed;

    StreamMember(
            Vertx vertx,
            StreamConsumers consumers,
            JoinedStreams joinedStreams,
            String groupId,
            CallerPermissions caller) {
        this.vertx = vertx;
        this.consumers = consumers;
        this.joinedStreams = joinedStreams;
        this.groupId = groupId;
        this.caller = caller;
    }

    String groupId() {
        return groupId;
    }

    /** Joins the group if necessary, and returns the assigned partitions. */
    Future<Set<Integer>> assignment(TopicRegistration topic) {
        if (closed) {
            return Future.failedFuture(
                    new RequestRejectedException(ProblemCode.NOT_READY, "The broker is shutting down."));
        }
        Future<?> joined = name.isEmpty() ? join(topic.name()) : Future.succeededFuture();
        return joined.compose(done -> here(consumers.assignment(member(name))))
                .andThen(assigned -> {
                    if (closed) {
                        close();
                    } else if (assigned.failed()) {
                        abandon();
                    }
                })
                // This broker can learn of an added partition later than the coordinator.
                .map(assigned -> assigned.stream()
                        .filter(partition -> topic.partition(partition).isPresent())
                        .collect(Collectors.toSet()));
    }

    private Future<?> join(String topic) {
        joinedStreams.add(this, vertx.getOrCreateContext());
        return leave().compose(left -> here(consumers.create(groupId, caller))).compose(created -> {
            name = created;
            return here(consumers.subscribe(member(name), topic));
        });
    }

    /** Keeps the member from expiring as if its broker had failed. */
    void keepAlive() {
        if (!name.isEmpty()) {
            consumers
                    .assignment(member(name))
                    .onFailure(failure ->
                            log.debug("Failed to keep the consumer of a stream alive: {}", failure.getMessage()));
        }
    }

    /** Replaces the member with a new one when the assignment is next requested. */
    void abandon() {
        previousName = name.isEmpty() ? previousName : name;
        name = "";
    }

    void close() {
        closed = true;
        joinedStreams.remove(this);
        abandon();
        leave().onFailure(failure -> log.info("Failed to leave group {} cleanly: {}", groupId, failure.getMessage()));
    }

    /** Repeats the request while the coordinator moves, as it does if it was on this broker. */
    Future<?> leaveForShutdown() {
        closed = true;
        abandon();
        return leave().<Void>mapEmpty()
                .recover(failure -> TopicStream.isTransient(failure)
                        ? vertx.timer(RETRY_MS)
                                .compose(paused -> leaveForShutdown().mapEmpty())
                        : Future.failedFuture(failure));
    }

    /** Notifies the current coordinator that the previous consumer has left, so that it does not wait for the session timeout. */
    private Future<?> leave() {
        if (previousName.isEmpty()) {
            return Future.succeededFuture();
        }
        return here(consumers.delete(member(previousName)))
                .recover(failure -> failure instanceof RequestRejectedException rejected
                                && rejected.problem().code() == ProblemCode.CONSUMER_NOT_FOUND
                        ? Future.succeededFuture()
                        : Future.failedFuture(failure))
                .andThen(left -> previousName = left.succeeded() ? "" : previousName);
    }

    private StreamConsumers.Member member(String consumerName) {
        return new StreamConsumers.Member(groupId, consumerName, caller);
    }

    private <T> Future<T> here(Future<T> response) {
        return StreamConnections.onCallersContext(vertx, response);
    }
}
