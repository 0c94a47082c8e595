package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Aborts transactions that exceed their timeout. Has no state of its own. */
final class TransactionTimeouts {
    private static final Logger LOGGER = LoggerFactory.getLogger(TransactionTimeouts.class);

    private final Transactions transactions;
    private final TransactionCompletion completion;

    TransactionTimeouts(Transactions transactions, TransactionCompletion completion) {
        this.transactions = transactions;
        this.completion = completion;
    }

    /** Schedules the timeout of a loaded transaction. A clock that went backward does not extend it. */
    void resume(String id, Transaction ongoing, DecisionBuilder<TransactionEvent> decisionBuilder) {
        long ageMs = Math.max(0, decisionBuilder.nowMs() - ongoing.startedMs());
        decisionBuilder.schedule(new TransactionTimer.Timeout(id), Math.max(0, ongoing.timeoutMs() - ageMs));
    }

    void onTimeout(String id, DecisionBuilder<TransactionEvent> decisionBuilder) {
        transactions
                .find(id)
                .filter(found -> found.state() == TransactionState.ONGOING)
                .ifPresent(ongoing -> {
                    if (ongoing.producer().isExhausted()) {
                        decisionBuilder.addEffect(new FreshProducerIdForAbort(id, ongoing.producer()));
                    } else {
                        abort(id, ongoing, OptionalLong.empty(), decisionBuilder);
                    }
                });
    }

    void abort(
            AbortTimedOut command,
            ReplyToken<AbortTimedOut.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        String id = command.transactionalId();
        transactions
                .find(id)
                .filter(found -> found.state() == TransactionState.ONGOING
                        && found.producer().equals(command.producer()))
                .ifPresent(ongoing -> abort(id, ongoing, OptionalLong.of(command.freshProducerId()), decisionBuilder));
        decisionBuilder.respond(replyTo, new AbortTimedOut.Reply());
    }

    private void abort(
            String id,
            Transaction ongoing,
            OptionalLong freshProducerId,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        LOGGER.info(
                "Aborting the transaction of '{}' (producer ID {}, epoch {}) because it exceeded its timeout"
                        + " of {} ms",
                id,
                ongoing.producer().producerId(),
                ongoing.producer().epoch(),
                ongoing.timeoutMs());
        completion.prepareWithEpochBump(id, ongoing, TransactionState.PREPARE_ABORT, freshProducerId, decisionBuilder);
    }
}
