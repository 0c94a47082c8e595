package io.millrace.coordinator.runtime;

import io.millrace.common.Refusal;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;

/** Port to whether a leader still is one: a node that was cut off or frozen cannot tell by itself. Thread-safe in every implementation. */
@FunctionalInterface
public interface TermCheck {
    /**
     * Finds out that no later leader had committed anything to the partition when this was called.
     *
     * @param deadlineNanos monotonic time after which it is given up
     * @return on {@code caller}, why that is not sure; never fails
     */
    Future<Optional<Refusal>> doubt(Context caller, HostedPartition partition, int leaderEpoch, long deadlineNanos);
}
