package io.millrace.coordinator.transaction;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;

/** The errors of the transaction coordinator, with Kafka's error codes. Stateless. */
final class TransactionRefusals {
    private TransactionRefusals() {}

    static Refusal unknownProducer(String transactionalId, ProducerIdentity producer) {
        return new Refusal(
                Reason.INVALID_PRODUCER_ID_MAPPING,
                "Producer ID " + producer.producerId() + " is not assigned to transactional ID '" + transactionalId
                        + "'. Call initTransactions first.");
    }

    static Refusal fenced(String transactionalId, ProducerIdentity producer) {
        return new Refusal(
                Reason.PRODUCER_FENCED,
                "Epoch " + producer.epoch() + " of producer ID " + producer.producerId()
                        + " is no longer current for transactional ID '" + transactionalId
                        + "'. Another producer uses the same transactional ID, or the transaction timed out.");
    }

    static Refusal wrongState(String transactionalId, Transaction transaction, boolean commit) {
        return new Refusal(
                Reason.INVALID_TXN_STATE,
                "Transactional ID '" + transactionalId + "' is in state "
                        + transaction.state().title() + " and has no transaction to "
                        + (commit ? "commit." : "abort."));
    }

    static Refusal timeout(int timeoutMs, int maxTimeoutMs) {
        return new Refusal(
                Reason.INVALID_TRANSACTION_TIMEOUT,
                "The transaction timeout of " + timeoutMs + " ms must be between 1 and " + maxTimeoutMs
                        + " (transaction.max.timeout.ms).");
    }

    static Refusal tooLarge(String transactionalId) {
        return new Refusal(
                Reason.INVALID_REQUEST,
                "The transaction of '" + transactionalId
                        + "' has more partitions than fit in one transaction log record. Commit more often.");
    }

    static Refusal notFound(String transactionalId) {
        return new Refusal(Reason.TRANSACTIONAL_ID_NOT_FOUND, "Transactional ID '" + transactionalId + "' not found.");
    }
}
