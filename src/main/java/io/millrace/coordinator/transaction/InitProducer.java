package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.Optional;

/**
 * Initializes a producer for a transactional ID and fences the previous one. Immutable.
 *
 * @param expected the producer's current ID and epoch, if it requests an epoch bump (KIP-360)
 * @param freshProducerId an unused producer ID, used if needed
 * @param minProducerId a producer ID below this is replaced with the fresh one
 */
public record InitProducer(
        String transactionalId,
        int timeoutMs,
        Optional<ProducerIdentity> expected,
        long freshProducerId,
        long minProducerId)
        implements TransactionCommand<InitProducer.Reply> {
    /** Creates a command for a cluster in which every producer ID remains valid. */
    public InitProducer(
            String transactionalId, int timeoutMs, Optional<ProducerIdentity> expected, long freshProducerId) {
        this(transactionalId, timeoutMs, expected, freshProducerId, 0);
    }

    /** The producer ID and epoch to use from now on. Immutable. */
    public record Reply(ProducerIdentity producer) {}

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
        decisions.initProducer(this, replyTo, decisionBuilder);
    }
}
