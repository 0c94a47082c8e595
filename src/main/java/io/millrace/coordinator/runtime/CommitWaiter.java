package io.millrace.coordinator.runtime;

import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.FetchWaiter;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Waits until everything that a shard has replayed is committed, or until the partition's leadership changes.
 *
 * <p>Thread-safe: its only transition is atomic, and the thread that makes it runs the callback.
 */
final class CommitWaiter implements FetchWaiter {
    private final HostedPartition partition;
    private final Context context;
    private final long offset;
    private final Runnable onComplete;
    private final AtomicBoolean completed = new AtomicBoolean();

    private CommitWaiter(HostedPartition partition, Context context, long offset, Runnable onComplete) {
        this.partition = partition;
        this.context = context;
        this.offset = offset;
        this.onComplete = onComplete;
    }

    /** Runs {@code onComplete} on {@code context} when the wait ends. The caller must check the outcome. */
    static void await(HostedPartition partition, Context context, long offset, Runnable onComplete) {
        CommitWaiter waiter = new CommitWaiter(partition, context, offset, onComplete);
        partition.pendingFetches().park(waiter);
        // Recheck after registering. The owner publishes before it wakes waiters, so no update is missed.
        PartitionSnapshot now = partition.snapshot();
        if ((now.clientError().isPresent() || reached(now, offset)) && waiter.completed.compareAndSet(false, true)) {
            context.runOnContext(ignored -> waiter.deliver());
        }
    }

    static boolean reached(PartitionSnapshot snapshot, long offset) {
        return snapshot.highWatermark().offset() >= offset;
    }

    @Override
    public boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after) {
        return reached(after, offset) && completed.compareAndSet(false, true);
    }

    @Override
    public boolean onStateChanged() {
        return completed.compareAndSet(false, true);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        partition.pendingFetches().unpark(this);
        onComplete.run();
    }
}
