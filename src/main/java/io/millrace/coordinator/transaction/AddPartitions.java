package io.millrace.coordinator.transaction;

import io.millrace.common.Refusal;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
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
    public record Reply(List<Optional<Refusal>> refusals) {
        public Reply {
            refusals = List.copyOf(refusals);
        }
    }

    /** Records must not be admitted to a transaction that a newer coordinator has ended. */
    @Override
    public boolean needsLatest() {
        return true;
    }

    @Override
    public void decideOn(TransactionDecisions decisions, ReplyToken<Reply> replyTo, Turn<TransactionEvent> turn) {
        decisions.add(this, replyTo, turn);
    }
}
