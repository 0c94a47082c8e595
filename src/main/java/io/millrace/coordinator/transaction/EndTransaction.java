package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Commits or aborts a producer's transaction. Immutable.
 *
 * @param clientVersion 2 if the producer gets a new epoch for its next transaction
 * @param freshProducerId an unused producer ID, if a previous attempt requested one
 * @param isDeleted whether a topic is deleted and can be restored; called on the shard's worker
 */
public record EndTransaction(
        String transactionalId,
        ProducerIdentity producer,
        boolean commit,
        int clientVersion,
        OptionalLong freshProducerId,
        Predicate<String> isDeleted)
        implements TransactionCommand<EndTransaction.Reply> {
    /** The result of the command. */
    public sealed interface Reply {
        /** The outcome is decided. The next transaction uses this producer ID and epoch. */
        record Decided(ProducerIdentity next) implements Reply {}

        /**
         * Nothing was done because the producer's epochs are exhausted. The caller must retry with a new producer ID.
         */
        record NewProducerIdRequired() implements Reply {}
    }

    /** A stale epoch would fence the current producer. */
    @Override
    public boolean needsLeadershipCheck() {
        return true;
    }

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.end(this, replyTo, decisionBuilder);
    }
}
