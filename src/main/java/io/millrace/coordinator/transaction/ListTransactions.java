package io.millrace.coordinator.transaction;

import com.google.re2j.Pattern;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the transactional IDs of this shard. Immutable.
 *
 * @param states the states to include; empty for all
 * @param producerIds the producer IDs to include; empty for all
 * @param longerThanMs includes only transactions that have run longer than this; negative for all
 * @param ids a pattern that the whole transactional ID must match
 */
public record ListTransactions(
        Set<TransactionState> states, Set<Long> producerIds, long longerThanMs, Optional<Pattern> ids)
        implements TransactionCommand<ListTransactions.Reply> {
    /** One transactional ID. Immutable. */
    public record Listed(String transactionalId, Transaction transaction) {
        public long producerId() {
            return transaction.producer().producerId();
        }

        public TransactionState state() {
            return transaction.state();
        }
    }

    /** The transactions that match the filters. Immutable. */
    public record Reply(List<Listed> transactions) {
        public Reply {
            transactions = List.copyOf(transactions);
        }
    }

    boolean matches(String transactionalId, Transaction transaction, long nowMs) {
        return (states.isEmpty() || states.contains(transaction.state()))
                && (producerIds.isEmpty()
                        || producerIds.contains(transaction.producer().producerId()))
                && (longerThanMs < 0 || nowMs - transaction.startedMs() > longerThanMs)
                && ids.map(pattern -> pattern.matches(transactionalId)).orElse(true);
    }

    @Override
    public void dispatch(
            TransactionCommandHandler decisions,
            ReplyToken<Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisions.list(this, replyTo, decisionBuilder);
    }
}
