package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.metadata.controller.proposal.IsrOutcome;
import io.millrace.metadata.runtime.IsrChanges;
import io.millrace.metadata.runtime.IsrWithdrawals;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The interfaces through which a broker's partitions reach the rest of the cluster. Immutable.
 *
 * @param followers is notified of follower state, so that it can fetch for the followers
 * @param withdrawals removes a replica with a failing disk from the ISR
 * @param isolationError returns an error while this broker cannot commit because it is isolated from the quorum; normally
 *     empty; called on any thread for every append
 * @param staleMetadataError returns an error while other brokers may lead this broker's partitions without its knowledge;
 *     normally empty; called on any thread
 * @param demoted tests whether a broker is demoted; called on any thread
 * @param handingOver tests whether this broker may lose its leaderships before it learns of that; called on any thread
 */
public record ReplicaPorts(
        IsrChanges isrChanges,
        FollowerListener followers,
        IsrWithdrawals withdrawals,
        Supplier<Optional<OperationError>> isolationError,
        Supplier<Optional<OperationError>> staleMetadataError,
        IntPredicate demoted,
        BooleanSupplier handingOver) {
    /** Creates the ports for a cluster that demotes no broker. */
    public ReplicaPorts(
            IsrChanges isrChanges,
            FollowerListener followers,
            IsrWithdrawals withdrawals,
            Supplier<Optional<OperationError>> isolationError) {
        this(isrChanges, followers, withdrawals, isolationError, isolationError, nodeId -> false, () -> false);
    }

    /** Returns the ports of a standalone broker, which never fetches or changes an ISR. */
    public static ReplicaPorts standalone() {
        return new ReplicaPorts(
                proposal -> Future.succeededFuture(new IsrOutcome.Rejected(new OperationError(
                        OperationError.Reason.INVALID_REQUEST, "a standalone broker does not change the ISR"))),
                partition -> {},
                (topicId, partition) -> Future.succeededFuture(),
                Optional::empty);
    }
}
