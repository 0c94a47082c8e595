package io.millrace.partition.transaction;

import io.millrace.common.OperationError;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Verifies with the transaction coordinator, on any broker, that partitions belong to a transaction (KIP-890). */
public interface TransactionVerification {
    /**
     * Verifies or adds partitions. The future never fails and completes within a few seconds.
     *
     * @return for each partition in order: empty if it now belongs to the producer's ongoing transaction, otherwise the
     *     error. <ul> <li>Retriable: {@code NOT_COORDINATOR}, {@code COORDINATOR_NOT_AVAILABLE}, {@code
     *     COORDINATOR_LOAD_IN_PROGRESS}, {@code NODE_NOT_AVAILABLE}, {@code THROTTLED}, and {@code
     *     CONCURRENT_TRANSACTIONS} (the previous transaction is still completing; adding was already retried for a
     *     while) <li>Fatal for the producer: {@code INVALID_PRODUCER_ID_MAPPING}, {@code PRODUCER_FENCED}, {@code
     *     INVALID_TXN_STATE} <li>Fatal for the transaction: {@code TRANSACTION_ABORTABLE} (only when not adding: the
     *     partition is not part of it) </ul>
     */
    Future<List<Optional<OperationError>>> check(TransactionCheck check);
}
