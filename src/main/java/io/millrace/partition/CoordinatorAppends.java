package io.millrace.partition;

import io.millrace.log.AppendOutcome;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.replica.LeaderState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.ByteBuffer;

/** Appends the records of coordinators to a partition, with acks=all. Thread-safe because it only queues commands. */
public final class CoordinatorAppends {
    private final HostedPartition partition;
    private final QueueBudget budget;

    CoordinatorAppends(HostedPartition partition, QueueBudget budget) {
        this.partition = partition;
        this.budget = budget;
    }

    /**
     * Appends a batch of the coordinator that uses this log. Completes on {@code caller}. Exempt from the queue limit,
     * because a coordinator has only one append in flight.
     *
     * @param leaderEpoch the epoch in which the coordinator loaded its state; nothing is appended in any other
     * @param deadlineNanos the monotonic time at which waiting for the acknowledgment times out
     */
    public Future<AppendOutcome> appendState(Context caller, ByteBuffer records, int leaderEpoch, long deadlineNanos) {
        return append(caller, records, AppendOrigin.COORDINATOR, leaderEpoch, deadlineNanos);
    }

    /**
     * Appends a transaction marker. Completes on {@code caller}. Exempt from the queue limit, because a marker is small
     * and rejecting it would block consumers.
     *
     * @param bumped whether its producer epoch is above that of the transaction's records
     */
    public Future<AppendOutcome> appendMarker(Context caller, ByteBuffer marker, boolean bumped, long deadlineNanos) {
        AppendOrigin origin = bumped ? AppendOrigin.BUMPED_MARKER : AppendOrigin.COORDINATOR;
        return append(caller, marker, origin, QueuedAppend.ANY_EPOCH, deadlineNanos);
    }

    private Future<AppendOutcome> append(
            Context caller, ByteBuffer records, AppendOrigin origin, int leaderEpoch, long deadlineNanos) {
        int sizeBytes = records.remaining();
        AppendBatch batch = new AppendBatch(caller, 1, LeaderState.ACKS_ALL, deadlineNanos);
        budget.charge(sizeBytes);
        partition.command(new QueuedAppend(batch, 0, records, sizeBytes, budget, origin, leaderEpoch));
        return batch.outcomes().map(outcomes -> outcomes.get(0));
    }
}
