package io.millrace.coordinator.transaction;

import io.millrace.coordinator.DecisionBuilder;
import java.util.OptionalLong;

/** The final steps of every transaction, however it ends: prepare, write markers, complete. Has no state of its own. */
final class TransactionCompletion {
    private final Transactions transactions;
    private final DeferredCommands deferredCommands;

    TransactionCompletion(Transactions transactions, DeferredCommands deferredCommands) {
        this.transactions = transactions;
        this.deferredCommands = deferredCommands;
    }

    /**
     * Prepares the commit or abort, keeping the producer epoch (version 1).
     *
     * @return the producer ID and epoch for the next transaction
     */
    ProducerIdentity prepare(
            String id,
            Transaction transaction,
            TransactionState outcome,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        return storePrepared(id, transaction.prepared(outcome, decisionBuilder.nowMs()), decisionBuilder);
    }

    /**
     * Prepares the commit or abort and bumps the epoch, or switches to a new producer ID if the epochs are exhausted
     * (version 2). A producer that does not learn the new epoch is fenced.
     *
     * @param freshProducerId required if the producer's epochs are exhausted
     * @return the producer ID and epoch for the next transaction
     */
    ProducerIdentity prepareWithEpochBump(
            String id,
            Transaction transaction,
            TransactionState outcome,
            OptionalLong freshProducerId,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        long next = transaction.producer().isExhausted() ? freshProducerId.orElseThrow() : ProducerIdentity.NO_ID;
        transactions.supersede(id, transaction.producer());
        return storePrepared(
                id, transaction.preparedWithNextEpoch(outcome, next, decisionBuilder.nowMs()), decisionBuilder);
    }

    private ProducerIdentity storePrepared(
            String id, Transaction prepared, DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisionBuilder.emit(new TransactionEvent.Stored(id, prepared));
        decisionBuilder.cancel(new TransactionTimer.Timeout(id));
        requestMarkers(id, prepared, decisionBuilder);
        return prepared.afterwards();
    }

    /** Requests the markers of a prepared transaction, for the first time or again after a failover. */
    void requestMarkers(String id, Transaction prepared, DecisionBuilder<TransactionEvent> decisionBuilder) {
        if (prepared.partitions().isEmpty()) {
            complete(id, prepared, decisionBuilder);
        } else {
            decisionBuilder.addEffect(WriteMarkers.of(id, prepared));
        }
    }

    /** Completes a transaction whose markers are all written, and releases the commands that waited for it. */
    void complete(String id, Transaction prepared, DecisionBuilder<TransactionEvent> decisionBuilder) {
        decisionBuilder.emit(new TransactionEvent.Stored(id, prepared.completed(decisionBuilder.nowMs())));
        deferredCommands.release(id, decisionBuilder);
    }
}
