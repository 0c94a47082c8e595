package io.millrace.coordinator.transaction.service;

import io.millrace.common.OperationError;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.group.command.OffsetTransaction;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.command.VerifyTransaction;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.coordinator.runtime.ServingShard;
import io.millrace.partition.transaction.TransactionCheck;
import io.millrace.partition.transaction.TransactionVerification;
import java.util.List;

/**
 * Sends the group coordinators' verification requests to transaction coordinators. Thread-safe because it has no
 * mutable state.
 */
public final class OffsetTransactionEffects implements Effects {
    private final TransactionVerification coordinators;

    public OffsetTransactionEffects(TransactionVerification coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public void execute(Effect effect, ServingShard shard) {
        VerifyTransaction question = (VerifyTransaction) effect;
        OffsetTransaction transaction = question.transaction();
        TransactionCheck check = new TransactionCheck(
                transaction.transactionalId(),
                transaction.producerId(),
                transaction.producerEpoch(),
                List.of(shard.topicPartition()),
                transaction.addsPartition());
        coordinators.check(check).onSuccess(refusals -> {
            if (shard.isServing()) {
                shard.submit(new TransactionVerified(
                        transaction.producerId(),
                        transaction.producerEpoch(),
                        question.attempt(),
                        refusals.get(0).map(OffsetTransactionEffects::toCommitError)));
            }
        });
    }

    /** A coordinator error would make the client rediscover its group coordinator, which is the wrong one. */
    private static OperationError toCommitError(OperationError operationError) {
        return switch (operationError.reason()) {
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, NODE_NOT_AVAILABLE, THROTTLED ->
                new OperationError(
                        OperationError.Reason.COORDINATOR_NOT_AVAILABLE,
                        "the transaction could not be verified; retry the request: " + operationError.message());
            case PRODUCER_FENCED ->
                new OperationError(OperationError.Reason.INVALID_PRODUCER_EPOCH, operationError.message());
            default -> operationError;
        };
    }
}
