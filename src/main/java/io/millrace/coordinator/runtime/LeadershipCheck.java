package io.millrace.coordinator.runtime;

import io.millrace.common.OperationError;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Confirms that a leader is still current, which a partitioned or paused broker cannot determine locally.
 * Implementations are thread-safe.
 */
@FunctionalInterface
public interface LeadershipCheck {
    /**
     * Verifies that no later leader had committed anything to the partition at the time of the call.
     *
     * @param deadlineNanos the monotonic time at which the check times out
     * @return a future that completes on {@code caller} with the error if leadership is unconfirmed; never fails
     */
    Future<Optional<OperationError>> verify(
            Context caller, HostedPartition partition, int leaderEpoch, long deadlineNanos);
}
