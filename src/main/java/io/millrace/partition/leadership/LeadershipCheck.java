package io.millrace.partition.leadership;

import io.millrace.common.OperationError;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Confirms that a leader is still current, which a partitioned or paused broker cannot determine locally. Every response that can
 * move a consumer waits for it. Implementations are thread-safe.
 */
@FunctionalInterface
public interface LeadershipCheck {
    /** The check of a standalone broker, which no other broker can replace. */
    LeadershipCheck STANDALONE = (partition, leaderEpoch) -> Future.succeededFuture(Optional.empty());

    /**
     * Verifies that no later leader had been elected for the partition at the time of the call.
     *
     * @return a future that completes on the caller's context, with a retriable error if leadership is unconfirmed; never fails
     */
    Future<Optional<OperationError>> verify(HostedPartition partition, int leaderEpoch);
}
