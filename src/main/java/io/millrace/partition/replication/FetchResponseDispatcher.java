package io.millrace.partition.replication;

import io.millrace.common.Outcome;
import io.millrace.partition.replication.FollowedPartition.State;
import io.millrace.partition.role.LeaderFetchResult;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches a leader's fetch responses to the partition owners, and schedules each partition's next fetch.
 *
 * <p>Owned by the fetching context. The caller must limit the bytes it fetches based on {@link #unappliedBytes}.
 */
final class FetchResponseDispatcher {
    private static final Logger log = LoggerFactory.getLogger(FetchResponseDispatcher.class);

    /** The backoff after fetching from a broker that is not yet, or no longer, the leader. */
    private static final long NOT_LEADER_BACKOFF_MS = 20;

    /** The maximum wait for a flush before fetching the next records anyway. */
    private static final long FLUSH_WAIT_MS = 20;

    /** The backoff after the local log failed to append the fetched records. */
    private static final long FAILURE_BACKOFF_MS = 250;

    private final int leaderId;
    private final int nodeId;
    private final Vertx vertx;
    private final Context context;
    private final FollowedPartitions partitions;
    private final ReplicationThrottle throttle;
    private final FetchWindow window;
    private final Runnable onUpdate;
    private int unappliedBytes;

    /**
     * Creates a dispatcher with nothing pending.
     *
     * @param onUpdate called when there is an update to send to the leader
     */
    FetchResponseDispatcher(
            int leaderId,
            int nodeId,
            Vertx vertx,
            Context context,
            FollowedPartitions partitions,
            ReplicationThrottle throttle,
            FetchWindow window,
            Runnable onUpdate) {
        this.window = window;
        this.leaderId = leaderId;
        this.nodeId = nodeId;
        this.vertx = vertx;
        this.context = context;
        this.partitions = partitions;
        this.throttle = throttle;
        this.onUpdate = onUpdate;
    }

    /** Returns the record bytes that partition owners have yet to apply. */
    int unappliedBytes() {
        return unappliedBytes;
    }

    /** Passes a response to its partition's owner, retaining {@code message} until the response is applied. */
    void apply(PartitionFetchResponse response, ReceivedMessage message) {
        FollowedPartition partition = partitions.find(response.key());
        if (partition == null) {
            return;
        }
        if (response.result().isEmpty()) {
            if (partition.state() == State.PARKED) {
                backOff(partition, State.BACKOFF, NOT_LEADER_BACKOFF_MS);
            }
            return;
        }
        LeaderFetchResult result = response.result().get();
        partition.hosted().log().setFullyReplicatedOffset(response.fullyReplicatedOffset());
        if (!response.completesFetch()) {
            // The owner only has to publish the new high watermark.
            partition.hosted().applyLeaderFetch(context, result);
        } else if (partition.expects(result)) {
            partition.transitionTo(State.APPLYING);
            int sizeBytes = result.sizeBytes();
            unappliedBytes += sizeBytes;
            message.retain();
            partition.hosted().applyLeaderFetch(context, result).onComplete(done -> {
                message.release();
                onApplied(partition, sizeBytes, done);
            });
        }
    }

    private void onApplied(FollowedPartition partition, int sizeBytes, AsyncResult<Outcome<Boolean>> done) {
        unappliedBytes -= sizeBytes;
        if (done.succeeded() && done.result() instanceof Outcome.Done<Boolean> applied) {
            if (partition.failing(false)) {
                log.info(
                        "{}: resumed replication from broker {}",
                        partition.hosted().topicPartition(),
                        leaderId);
            }
            scheduleNextFetch(partition, applied.value(), sizeBytes);
        } else {
            String cause = done.succeeded() ? done.result().error().message() : String.valueOf(done.cause());
            if (partition.failing(true)) {
                log.warn(
                        "{}: failed to replicate from broker {}, retrying every {} ms: {}",
                        partition.hosted().topicPartition(),
                        leaderId,
                        FAILURE_BACKOFF_MS,
                        cause);
            }
            backOff(partition, State.BACKOFF, FAILURE_BACKOFF_MS);
        }
        onUpdate.run();
    }

    /**
     * Schedules the next fetch. A large response suggests a backlog, so the next fetch is sent immediately and overlaps
     * the flush. After a small response, it is sent together with the acknowledgement. If the response did not apply,
     * the fetch position has changed, or will once the owner publishes it.
     */
    private void scheduleNextFetch(FollowedPartition partition, boolean applied, int sizeBytes) {
        boolean flushing = partition.hosted().followerPosition().flushing();
        throttle.recordBytes(partition.hosted(), nodeId, sizeBytes);
        if (!applied) {
            backOff(partition, State.BACKOFF, NOT_LEADER_BACKOFF_MS);
            partitions.enqueueIfChanged(partition);
        } else if (throttle.isThrottled(partition.hosted(), nodeId)) {
            delayForThrottle(partition);
        } else if (flushing && sizeBytes < FetchWindow.MIN_RESPONSE_BYTES / 2) {
            backOff(partition, State.FLUSHING, FLUSH_WAIT_MS);
        } else {
            partitions.enqueue(partition);
        }
    }

    private void delayForThrottle(FollowedPartition partition) {
        window.reset(); // A large response would overdraw the throttle for a long time.
        partition.transitionTo(State.THROTTLED);
        vertx.setTimer(ReplicationThrottle.RECHECK_INTERVAL_MS, ignored -> {
            if (partition.state() != State.THROTTLED) {
                return;
            }
            if (throttle.isThrottled(partition.hosted(), nodeId)) {
                delayForThrottle(partition);
            } else {
                partitions.enqueue(partition);
                onUpdate.run();
            }
        });
    }

    private void backOff(FollowedPartition partition, State state, long delayMs) {
        partition.transitionTo(state);
        vertx.setTimer(delayMs, ignored -> {
            if (partition.state() == state) {
                partitions.enqueue(partition);
                onUpdate.run();
            }
        });
    }
}
