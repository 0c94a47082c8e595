package io.millrace.coordinator.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.List;
import java.util.Optional;

/**
 * Adds partitions to the ongoing transaction, starting it if necessary, or verifies that they are part of it.
 * Immutable.
 *
 * @param verifyOnly whether partitions that are not part of the transaction are rejected instead of added
 */
public record AddPartitions(
        String transactionalId,
        ProducerIdentity producer,
        List<TopicPartition> partitions,
        int clientVersion,
        boolean verifyOnly)
        implements TransactionCommand<AddPartitions.Reply> {
    public AddPartitions {
        partitions = List.copyOf(partitions);
    }

    /** The error for each partition in request order, or empty where it is part of the transaction. Immutable. */
    public record Reply(List<Optional<OperationError>> errors) {
        public Reply {
            errors = List.copyOf(errors);
        }
    }

    /** Records must not be admitted to a transaction that a newer coordinator has ended. */
    @Override
    public boolean needsLeadershipCheck() {
        return true;
    }

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.addPartitions(this, replyTo, decisionBuilder);
    }
}
