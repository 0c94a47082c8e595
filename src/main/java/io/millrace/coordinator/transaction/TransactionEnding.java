package io.millrace.coordinator.transaction;

import io.millrace.coordinator.Turn;
import java.util.OptionalLong;

/** The final steps of every transaction, however it ends: prepare, write markers, complete. Has no state of its own. */
final class TransactionEnding {
    private final Transactions transactions;
    private final Waiting waiting;

    TransactionEnding(Transactions transactions, Waiting waiting) {
        this.transactions = transactions;
        this.waiting = waiting;
    }

    /**
     * Prepares the commit or abort, keeping the producer epoch (version 1).
     *
     * @return the producer ID and epoch for the next transaction
     */
    ProducerIdentity decide(String id, Transaction transaction, TransactionState outcome, Turn<TransactionEvent> turn) {
        return decided(id, transaction.prepared(outcome, turn.nowMs()), turn);
    }

    /**
     * Prepares the commit or abort and bumps the epoch, or switches to a new producer ID if the epochs are exhausted
     * (version 2). A producer that does not learn the new epoch is fenced.
     *
     * @param freshProducerId required if the producer's epochs are exhausted
     * @return the producer ID and epoch for the next transaction
     */
    ProducerIdentity decideWithNextEpoch(
            String id,
            Transaction transaction,
            TransactionState outcome,
            OptionalLong freshProducerId,
            Turn<TransactionEvent> turn) {
        long next = transaction.producer().isExhausted() ? freshProducerId.orElseThrow() : ProducerIdentity.NO_ID;
        transactions.supersede(id, transaction.producer());
        return decided(id, transaction.preparedWithNextEpoch(outcome, next, turn.nowMs()), turn);
    }

    private ProducerIdentity decided(String id, Transaction prepared, Turn<TransactionEvent> turn) {
        turn.emit(new TransactionEvent.Stored(id, prepared));
        turn.cancel(new TransactionTimer.Timeout(id));
        carryOut(id, prepared, turn);
        return prepared.afterwards();
    }

    /** Requests the markers of a prepared transaction, for the first time or again after a failover. */
    void carryOut(String id, Transaction prepared, Turn<TransactionEvent> turn) {
        if (prepared.partitions().isEmpty()) {
            complete(id, prepared, turn);
        } else {
            turn.effect(WriteMarkers.of(id, prepared));
        }
    }

    /** Completes a transaction whose markers are all written, and releases the commands that waited for it. */
    void complete(String id, Transaction prepared, Turn<TransactionEvent> turn) {
        turn.emit(new TransactionEvent.Stored(id, prepared.completed(turn.nowMs())));
        waiting.release(id, turn);
    }
}
