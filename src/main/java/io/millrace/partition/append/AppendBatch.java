package io.millrace.partition.append;

import io.millrace.common.OperationError;
import io.millrace.log.AppendOutcome;
import io.millrace.partition.transaction.ProduceTransaction;
import io.millrace.partition.waiting.Completion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The appends of one produce request, one slot each. The results are delivered together when the last slot completes.
 *
 * <p>Thread-safe because each slot is written by a single owner, and the count of open slots orders those writes before
 * the delivery. Invariant: each slot is completed exactly once.
 */
public final class AppendBatch implements Completion {
    private final Context context;
    private final short acks;
    private final long deadlineNanos;
    private final @Nullable ProduceTransaction transaction;
    private final AppendOutcome[] outcomes;
    private final AtomicInteger openSlots;
    private final Promise<List<AppendOutcome>> promise = Promise.promise();

    /**
     * Creates a batch of open slots.
     *
     * @param context the context on which {@link #outcomes} completes
     * @param deadlineNanos the monotonic time at which acks=all times out
     */
    public AppendBatch(Context context, int size, short acks, long deadlineNanos) {
        this(context, size, acks, deadlineNanos, null);
    }

    private AppendBatch(
            Context context, int size, short acks, long deadlineNanos, @Nullable ProduceTransaction transaction) {
        this.context = context;
        this.acks = acks;
        this.deadlineNanos = deadlineNanos;
        this.transaction = transaction;
        this.outcomes = new AppendOutcome[size];
        this.openSlots = new AtomicInteger(size);
    }

    /** Creates a batch for a transactional request. */
    public static AppendBatch inTransaction(
            Context context, int size, short acks, long deadlineNanos, ProduceTransaction transaction) {
        return new AppendBatch(context, size, acks, deadlineNanos, transaction);
    }

    /** One outcome for each slot, in order; completes on {@link #context}. */
    public Future<List<AppendOutcome>> outcomes() {
        return promise.future();
    }

    /** Fails a slot that never reached an owner. Called on {@link #context}. */
    public void reject(int slot, OperationError operationError) {
        if (complete(slot, new AppendOutcome.Rejected(operationError, -1))) {
            deliver();
        }
    }

    public short acks() {
        return acks;
    }

    /** Returns the request's transaction, or null if it is not transactional. */
    @Nullable
    public ProduceTransaction transaction() {
        return transaction;
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** Returns whether this was the last open slot, so that the batch must be delivered. */
    public boolean complete(int slot, AppendOutcome outcome) {
        outcomes[slot] = outcome;
        return openSlots.decrementAndGet() == 0;
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        promise.complete(Arrays.asList(outcomes));
    }
}
