package io.millrace.partition.service;

import io.millrace.log.LogPosition;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.FetchWaiter;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A delayed fetch that waits on all its partitions and counts down the bytes it still needs.
 *
 * <p>Thread-safe because the count and the claim are atomic: partition owners count on their own contexts, and only the
 * first claimant, an owner or the timer, completes the wait. Everything else runs on the fetch's context. Invariant: it
 * is registered with its partitions from {@link #begin} until the wait ends.
 */
final class ParkedFetch implements FetchWaiter {
    private final FetchPass pass;
    private final FetchIsolation isolation;
    private final AtomicLong missingBytes;
    private final Vertx vertx;
    private final Context context;
    private final WakeupCallback onWakeup;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private long timerId;

    /** Called once, on the fetch's context, when the wait is over. */
    interface WakeupCallback {
        /** Reads again. {@code timeIsUp} is true if no time is left for another wait. */
        void read(boolean timeIsUp);
    }

    ParkedFetch(
            FetchPass pass,
            FetchIsolation isolation,
            long missingBytes,
            Vertx vertx,
            Context context,
            WakeupCallback onWakeup) {
        this.pass = pass;
        this.isolation = isolation;
        this.missingBytes = new AtomicLong(missingBytes);
        this.vertx = vertx;
        this.context = context;
        this.onWakeup = onWakeup;
    }

    /** Registers with every partition, then rechecks for changes since the pass, so that no wake-up is lost. */
    void begin(long waitMs) {
        timerId = vertx.setTimer(waitMs, ignored -> {
            if (claimed.compareAndSet(false, true)) {
                end(true);
            }
        });
        for (int i = 0; i < pass.count(); i++) {
            pass.partition(i).ifPresent(partition -> partition.pendingFetches().park(this));
        }
        for (int i = 0; i < pass.count(); i++) {
            if (pass.hasRemoteDataSince(i) ? onStateChanged() : changedSincePass(i)) {
                deliver();
                return;
            }
        }
    }

    private boolean changedSincePass(int index) {
        if (pass.partition(index).isEmpty() || pass.seen(index).isEmpty()) {
            return false;
        }
        PartitionSnapshot before = pass.seen(index).get();
        PartitionSnapshot now = pass.partition(index).get().snapshot();
        if (now.equals(before)) {
            return false;
        }
        boolean servedOtherwise =
                now.clientError().isPresent() != before.clientError().isPresent()
                        || now.leaderEpoch() != before.leaderEpoch();
        if (servedOtherwise ? onStateChanged() : onAdvanced(before, now)) {
            return true;
        }
        pass.partition(index).get().requestFlush(); // Appended after the pass, while no waiter was registered.
        return false;
    }

    @Override
    public boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after) {
        long gainedBytes = bytesBetween(FetchPass.bound(isolation, before), FetchPass.bound(isolation, after));
        return gainedBytes > 0 && missingBytes.addAndGet(-gainedBytes) <= 0 && claimed.compareAndSet(false, true);
    }

    @Override
    public boolean onStateChanged() {
        return claimed.compareAndSet(false, true);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        end(false);
    }

    private void end(boolean timeIsUp) {
        vertx.cancelTimer(timerId);
        for (int i = 0; i < pass.count(); i++) {
            pass.partition(i).map(HostedPartition::pendingFetches).ifPresent(fetches -> fetches.unpark(this));
        }
        onWakeup.read(timeIsUp);
    }

    /**
     * Returns the bytes between two positions. A segment roll between them counts as enough; the next read gets the
     * exact size.
     */
    private static long bytesBetween(LogPosition before, LogPosition after) {
        if (before.segmentBaseOffset() == after.segmentBaseOffset()) {
            return (long) after.position() - before.position();
        }
        return after.offset() > before.offset() ? Integer.MAX_VALUE : 0;
    }
}
