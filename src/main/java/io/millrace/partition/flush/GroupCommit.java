package io.millrace.partition.flush;

import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the group commits of an owner. Appends made while one group is in flight form the next.
 *
 * <p>Confined to the owner's context. At most one group is in flight.
 */
public final class GroupCommit<M extends FlushMember> {
    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);

    /** The limits on group size and duration for flushing inline, within a duty cycle; see {@link #mayHoldTurn}. */
    private static final int HOLDING_TURN_MAX = 3;

    private static final long HOLDING_TURN_NANOS_MAX = 2_000_000;

    /** The corresponding limits for replicated logs. */
    private static final int REPLICATED_HOLDING_TURN_MAX = 8;

    private static final long REPLICATED_HOLDING_TURN_NANOS_MAX = 10_000_000;

    private final Vertx vertx;
    private final Clock clock;
    private final Flusher flusher;
    private final Consumer<List<M>> finished;
    private final GroupCommitThrottle pace = new GroupCommitThrottle();
    private final List<M> due = new ArrayList<>();
    private final Promise<Void> stopped = Promise.promise();

    /** True from the start of a group until this context is notified of its end, which is after the last fsync. */
    private boolean underWay;

    /** Whether a timer will start the next group. */
    private boolean gathering;

    /** The duration of the last group. The initial value sends the first group to the pool. */
    private long lastNanos = Long.MAX_VALUE;

    private boolean stopping;

    /** The number of finished groups, and its value at the last call to {@link #movesOn}. */
    private long endedCount;

    private long endedCountSeen;

    /**
     * @param finished receives the members of each group on the owner's context, after they have received their results
     */
    public GroupCommit(Vertx vertx, Clock clock, Flusher flusher, Consumer<List<M>> finished) {
        this.vertx = vertx;
        this.clock = clock;
        this.flusher = flusher;
        this.finished = finished;
    }

    /** Adds a partition to the next group. */
    public void queue(M member) {
        if (!member.flush().queued()) {
            member.flush().queue(true);
            due.add(member);
        }
    }

    public void forget(M member) {
        if (member.flush().queued()) {
            due.remove(member);
            member.flush().queue(false);
        }
    }

    /** Starts the next group, unless it is empty, another is in flight, or the rate limit delays it. */
    public void start() {
        due.removeIf(this::leftToNextOwner);
        if (due.isEmpty() || underWay || gather()) {
            return;
        }
        FlushGroup<M> group = new FlushGroup<>(due, clock.nowNanos());
        due.clear();
        if (group.count() == 0) {
            return;
        }
        if (group.awaited() && mayHoldTurn(group)) {
            group.forceRemaining();
            finish(group);
            return;
        }
        pace.began(group.beganNanos(), group.sizeBytes());
        underWay = true;
        flusher.force(group).onComplete(done -> {
            if (done.failed()) {
                log.error("Failed to flush {}", Amounts.count(group.count(), "partition"), done.cause());
            }
            underWay = false;
            try {
                finish(group);
                start();
            } finally {
                endIfStopped(); // Even after a bug, because the owner's shutdown waits for it.
            }
        });
    }

    /**
     * Returns whether the owner should flush this group inline, assuming that it takes as long as the last one. Appends
     * that arrive in the meantime form the next group.
     *
     * <p>A few logs can be fsynced faster than other threads wake up: with one or two logs, throughput is 1.2 to 1.7
     * times as high. With more logs, overlapping appends with the fsync gains 10%. For replicated logs, however, fewer
     * threads are better: three brokers use a sixth less CPU time.
     */
    private boolean mayHoldTurn(FlushGroup<M> group) {
        return group.replicated()
                ? group.count() <= REPLICATED_HOLDING_TURN_MAX && lastNanos < REPLICATED_HOLDING_TURN_NANOS_MAX
                : group.count() <= HOLDING_TURN_MAX && lastNanos < HOLDING_TURN_NANOS_MAX;
    }

    /** Returns whether no group is in flight, or one has finished since the last call. */
    public boolean movesOn() {
        boolean moves = !underWay || endedCount != endedCountSeen;
        endedCountSeen = endedCount;
        return moves;
    }

    private void finish(FlushGroup<M> group) {
        endedCount++;
        long nowNanos = clock.nowNanos();
        lastNanos = nowNanos - group.beganNanos();
        flusher.finished(group, nowNanos);
        group.finish(nowNanos);
        for (M member : group.members()) {
            flusher.prepareSpace(member.flush());
        }
        finished.accept(group.members());
    }

    /** Returns whether the next group must linger for more appends, and if so schedules its start. */
    private boolean gather() {
        long waitNanos = stopping ? 0 : pace.waitNanos(clock.nowNanos());
        if (waitNanos > 0 && !gathering) {
            gathering = true;
            vertx.setTimer(Math.max(1, waitNanos / 1_000_000), ignored -> {
                gathering = false;
                start();
            });
        }
        return gathering;
    }

    private boolean leftToNextOwner(M member) {
        if (member.moving()) {
            member.flush().queue(false); // Another flush here would only delay the move.
        }
        return member.moving();
    }

    /**
     * Flushes the queued partitions without lingering. Completes when no group is in flight. A failed flush is not
     * retried.
     */
    public Future<Void> stop() {
        stopping = true;
        gathering = false;
        start();
        endIfStopped();
        return stopped.future();
    }

    private void endIfStopped() {
        if (stopping && !underWay) {
            stopped.tryComplete();
        }
    }
}
