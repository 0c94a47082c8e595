package io.millrace.coordinator.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;

/** The errors of the transaction coordinator, with Kafka's error codes. Stateless. */
final class TransactionErrors {
    private TransactionErrors() {}

    static OperationError unknownProducer(String transactionalId, ProducerIdentity producer) {
        return new OperationError(
                Reason.INVALID_PRODUCER_ID_MAPPING,
                "Producer ID " + producer.producerId() + " is not assigned to transactional ID '" + transactionalId
                        + "'. Call initTransactions first.");
    }

    static OperationError fenced(String transactionalId, ProducerIdentity producer) {
        return new OperationError(
                Reason.PRODUCER_FENCED,
                "Epoch " + producer.epoch() + " of producer ID " + producer.producerId()
                        + " is no longer current for transactional ID '" + transactionalId
                        + "'. Another producer uses the same transactional ID, the transaction timed out, or one of its topics was deleted.");
    }

    static OperationError wrongState(String transactionalId, Transaction transaction, boolean commit) {
        return new OperationError(
                Reason.INVALID_TXN_STATE,
                "Transactional ID '" + transactionalId + "' is in state "
                        + transaction.state().label() + " and has no transaction to "
                        + (commit ? "commit." : "abort."));
    }

    static OperationError timeout(int timeoutMs, int maxTimeoutMs) {
        return new OperationError(
                Reason.INVALID_TRANSACTION_TIMEOUT,
                "The transaction timeout of " + timeoutMs + " ms must be between 1 and " + maxTimeoutMs
                        + " (transaction.max.timeout.ms).");
    }

    static OperationError tooLarge(String transactionalId) {
        return new OperationError(
                Reason.INVALID_REQUEST,
                "The transaction of '" + transactionalId
                        + "' has more partitions than fit in one transaction log record. Commit more often.");
    }

    static OperationError notFound(String transactionalId) {
        return new OperationError(
                Reason.TRANSACTIONAL_ID_NOT_FOUND, "Transactional ID '" + transactionalId + "' not found.");
    }
}
