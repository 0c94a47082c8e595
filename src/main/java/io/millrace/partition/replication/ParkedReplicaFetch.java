package io.millrace.partition.replication;

import io.millrace.common.EpochEnd;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.waiting.FetchWaiter;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A follower's fetch for one partition, parked at the leader until it can be completed.
 *
 * <p>Owned by the session's context. The calls made by partition owners are thread-safe, because they only claim its
 * single wake-up.
 */
final class ParkedReplicaFetch implements FetchWaiter {
    private final int followerId;
    private final HostedPartition hosted;
    private final Context context;
    private final Consumer<ParkedReplicaFetch> onReady;
    private final AtomicBoolean waiting = new AtomicBoolean();

    /** Volatile because the partition owners' contexts read the follower's progress from it. */
    private volatile PartitionFetch fetch;

    /** The high watermark last sent to the follower. */
    private long sentHighWatermark;

    /**
     * The log start offset last sent to the follower. No update is needed while nothing has been deleted from the log's
     * start.
     */
    private long sentLogStart;

    /** Whether the follower is waiting for more than an offset update. */
    private boolean awaitingResponse;

    /** Whether the leader has recorded the follower's latest acknowledgement. */
    private boolean ackRecorded;

    /** Whether this fetch is in its session's {@link OffsetUpdates}. */
    private boolean watched;

    ParkedReplicaFetch(
            int followerId,
            HostedPartition hosted,
            PartitionFetch fetch,
            Context context,
            Consumer<ParkedReplicaFetch> onReady) {
        this.followerId = followerId;
        this.hosted = hosted;
        this.fetch = fetch;
        this.context = context;
        this.onReady = onReady;
    }

    HostedPartition hosted() {
        return hosted;
    }

    PartitionFetch fetch() {
        return fetch;
    }

    boolean awaitingResponse() {
        return awaitingResponse;
    }

    boolean ackRecorded() {
        return ackRecorded;
    }

    void ackRecorded(boolean now) {
        ackRecorded = now;
    }

    boolean watched() {
        return watched;
    }

    void watched(boolean now) {
        watched = now;
    }

    /** Updates the follower's position, and returns whether it is waiting for a response. */
    boolean update(PartitionFetch next) {
        sentHighWatermark = next.highWatermark();
        sentLogStart = next.logStart(); // Resent until the follower has persisted it.
        if (next.wantsRecords()) {
            fetch = next;
            awaitingResponse = true;
        }
        return awaitingResponse;
    }

    /** Marks the fetch as completed. The follower renews it after applying the response. */
    void markCompleted() {
        awaitingResponse = false;
    }

    // ---- choosing the response

    /**
     * Returns the response to send instead of records: not leader (an empty inner value), diverging or out of range.
     * Returns empty if the logs agree.
     *
     * @param position the follower's position
     * @param snapshot the partition's current state
     */
    Optional<Optional<LeaderFetchResult>> errorResponse(PartitionFetch position, PartitionSnapshot snapshot) {
        if (snapshot.clientError().isPresent() || snapshot.leaderEpoch() != position.leaderEpoch()) {
            return Optional.of(Optional.empty());
        }
        if (position.point().lastFetchedEpoch() >= 0) {
            Optional<EpochEnd> end =
                    hosted.log().endOffsetForEpoch(position.point().lastFetchedEpoch());
            if (end.isEmpty()) {
                // An epoch newer than this leader's can only come from a message of another epoch.
                return Optional.of(Optional.empty());
            }
            if (end.get().leaderEpoch() < position.point().lastFetchedEpoch()
                    || end.get().endOffsetExclusive() < position.fetchOffset()) {
                return Optional.of(Optional.of(new LeaderFetchResult.Diverging(
                        position.point(), end.get().leaderEpoch(), end.get().endOffsetExclusive())));
            }
        }
        if (position.fetchOffset() < snapshot.logStartOffset()
                || position.fetchOffset() > snapshot.logEnd().offset()) {
            return Optional.of(Optional.of(new LeaderFetchResult.OutOfRange(
                    position.point(),
                    snapshot.logStartOffset(),
                    snapshot.logEnd().offset())));
        }
        return Optional.empty();
    }

    boolean hasRecords(PartitionSnapshot snapshot) {
        return snapshot.logEnd().offset() > fetch.fetchOffset();
    }

    /** Returns whether the high watermark or log start offset has advanced since it was last sent. */
    boolean hasOffsetUpdate(PartitionSnapshot snapshot) {
        return awaitingResponse
                && snapshot.leaderEpoch() == fetch.leaderEpoch()
                && (Math.min(snapshot.highWatermark().offset(), fetch.fetchOffset()) > sentHighWatermark
                        || snapshot.logStartOffset() > sentLogStart)
                && errorResponse(fetch, snapshot).isEmpty();
    }

    /**
     * Returns whether the log start offset has advanced. A request may be waiting on that update, so it must not wait
     * for records.
     */
    boolean hasLogStartUpdate(PartitionSnapshot snapshot) {
        return snapshot.logStartOffset() > sentLogStart && hasOffsetUpdate(snapshot);
    }

    /**
     * Returns whether no offset update can become due before the follower updates this fetch or the partition wakes it. A new log
     * start offset wakes a parked fetch, but a new high watermark does not.
     */
    boolean isSettled(PartitionSnapshot snapshot) {
        return !awaitingResponse
                || (waiting.get()
                        && sentHighWatermark >= fetch.fetchOffset()
                        && sentLogStart >= snapshot.logStartOffset());
    }

    void markSent(PartitionSnapshot snapshot) {
        sentHighWatermark = Math.max(sentHighWatermark, snapshot.highWatermark().offset());
        sentLogStart = Math.max(sentLogStart, snapshot.logStartOffset());
    }

    // ---- waiting

    /**
     * Parks the fetch on the partition. {@link #onReady} is called once when there is more data. Rechecks after
     * registering, so that no wake-up is lost.
     *
     * @param seen the partition's state when it was found to have no more data
     * @return false if there is more data by now, in which case the fetch is not parked
     */
    boolean await(PartitionSnapshot seen) {
        waiting.set(true);
        hosted.pendingFetches().park(this);
        PartitionSnapshot now = hosted.snapshot();
        boolean stateChanged = now.clientError().isPresent() || now.leaderEpoch() != seen.leaderEpoch();
        return !(stateChanged ? onStateChanged() : onAdvanced(seen, now));
    }

    void unpark() {
        waiting.set(false);
        hosted.pendingFetches().unpark(this);
    }

    @Override
    public boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after) {
        return (after.logEnd().offset() > fetch.fetchOffset() || after.logStartOffset() > before.logStartOffset())
                && waiting.compareAndSet(true, false);
    }

    @Override
    public boolean onStateChanged() {
        return waiting.compareAndSet(true, false);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        onReady.accept(this);
    }

    /** Fixes the order in which a partition wakes its followers, so that a simulation can be repeated. */
    @Override
    public int hashCode() {
        return followerId;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }
}
