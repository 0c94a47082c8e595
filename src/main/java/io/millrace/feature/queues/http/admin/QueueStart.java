package io.millrace.feature.queues.http.admin;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.http.AsyncLoop;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives a queue its start offsets without a worker. Only the jobs from there on are counted and listed if they are removed before
 * they are done. Immutable.
 */
public record QueueStart(Vertx vertx, Clock clock, ShareOffsets offsets, RoutedShares shares) {
    /** A leader can learn of a new topic later than this broker. */
    private static final int RETRY_MS = 10_000;

    private static final int MAX_CONCURRENT_PARTITIONS = 32;

    /** Starts the group that has the topic's name, in the partitions where it has not started. */
    Future<Void> start(TopicRegistration topic) {
        String name = topic.name();
        List<TopicPartition> partitions = IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
        return offsets.of(name, partitions)
                .compose(found -> AsyncLoop.inBatches(
                        found.stream()
                                .filter(offset -> offset.startOffset() == ShareState.UNSET)
                                .map(offset -> new PartitionId(
                                        topic.id(), offset.partition().partition()))
                                .toList(),
                        MAX_CONCURRENT_PARTITIONS,
                        id -> start(name, id, new PollDeadline(vertx, clock, RETRY_MS))));
    }

    private Future<Void> start(String name, PartitionId id, PollDeadline deadline) {
        return shares.load(name, id).compose(outcome -> {
            if (outcome instanceof Outcome.Done<Long>) {
                return Future.succeededFuture();
            }
            return deadline.remainingMs() > 0
                    ? deadline.pause().compose(due -> start(name, id, deadline))
                    : Future.failedFuture(new RequestRejectedException(
                            ProblemCode.NOT_READY,
                            "Queue '" + name + "' exists, but could not be started in partition " + id.partition()
                                    + ". " + outcome.error().message() + " Create it again."));
        });
    }
}
