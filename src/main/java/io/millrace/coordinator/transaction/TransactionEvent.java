package io.millrace.coordinator.transaction;

/**
 * A change to the durable state of a transactional ID. Each event is one record of {@code __transaction_state}.
 * Immutable.
 */
public sealed interface TransactionEvent {
    /** Returns the affected transactional ID. */
    String transactionalId();

    /** The state of the transactional ID was updated. */
    record Stored(String transactionalId, Transaction transaction) implements TransactionEvent {}

    /** The transactional ID has expired. */
    record Forgotten(String transactionalId) implements TransactionEvent {}
}
