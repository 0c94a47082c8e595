package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.FollowerPosition;
import io.millrace.partition.role.LeaderFetchResult;
import org.jspecify.annotations.Nullable;

/**
 * The follower's state for one partition in a fetch session.
 *
 * <pre>
 *   PENDING ──sent to the leader──► PARKED ──response──► APPLYING ──applied──► PENDING
 *      ▲                              │                     ├─few bytes──► FLUSHING ──flushed──► PENDING
 *      │                              │                     ├─throttled──► THROTTLED ──timer──► PENDING
 *      │                              │                     └─failed──► BACKOFF ──timer──► PENDING
 *      └────────position changed──────┘                                (or position changed)
 * </pre>
 *
 * <p>Owned by the fetching context. Invariant: at most one response is being applied at a time.
 */
final class FollowedPartition {
    /** The fetch state of the partition. */
    enum State {
        /** The fetch position must be sent to the leader. */
        PENDING,
        /** The fetch is parked at the leader, which responds when it has more data. */
        PARKED,
        /** The partition's owner is applying a response. */
        APPLYING,
        /** Applied. The next fetch waits for the flush, so that it can carry the acknowledgement. */
        FLUSHING,
        /** Applied. The next fetch waits for the throttle, or for a new leader epoch. */
        THROTTLED,
        /** Backing off after an error. */
        BACKOFF
    }

    private final PartitionId key;
    private final HostedPartition hosted;
    private State state = State.PENDING;
    private @Nullable PartitionFetch lastSent;

    /** Whether the current failure has been logged, to suppress repeats. */
    private boolean failing;

    FollowedPartition(PartitionId key, HostedPartition hosted) {
        this.key = key;
        this.hosted = hosted;
    }

    PartitionId key() {
        return key;
    }

    HostedPartition hosted() {
        return hosted;
    }

    State state() {
        return state;
    }

    void transitionTo(State next) {
        state = next;
    }

    /**
     * Returns the current position and records it as sent. If it differs from that of the parked fetch, because a new
     * leader epoch started while an acknowledgement was queued, the fetch is parked at the new position.
     */
    PartitionFetch nextFetch() {
        FollowerPosition now = hosted.followerPosition();
        if (state == State.PARKED && lastSent != null && !now.point().equals(lastSent.point())) {
            state = State.PENDING;
        }
        PartitionFetch fetch = PartitionFetch.at(key, now, state == State.PENDING);
        lastSent = fetch;
        if (state == State.PENDING) {
            state = State.PARKED;
        }
        return fetch;
    }

    /**
     * Checks the position that the owner has published.
     *
     * @return whether an update should be sent to the leader now
     */
    boolean hasUpdate() {
        PartitionFetch before = lastSent;
        if (state == State.PENDING) {
            return true;
        }
        if (state == State.APPLYING || before == null) {
            return false;
        }
        FollowerPosition now = hosted.followerPosition();
        boolean sameEpoch = now.point().leaderEpoch() == before.leaderEpoch();
        if (sameEpoch && (state == State.THROTTLED || (state == State.FLUSHING && now.flushing()))) {
            return false;
        }
        if (!now.point().equals(before.point())) {
            state = State.PENDING; // Also ends a backoff: a new epoch or end offset may succeed immediately.
            return true;
        }
        return state == State.PARKED
                && (now.acknowledgedEnd() > before.acknowledgedEnd() || now.logStart() > before.logStart());
    }

    /** Returns whether a response matches the last position sent, and so must be applied. */
    boolean expects(LeaderFetchResult result) {
        return state == State.PARKED && lastSent != null && lastSent.point().equals(result.point());
    }

    /** Sets the failure flag, and returns whether it changed. */
    boolean failing(boolean now) {
        boolean changed = failing != now;
        failing = now;
        return changed;
    }
}
