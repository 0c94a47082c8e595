package io.millrace.coordinator.transaction;

/**
 * The limits and timeouts of the transaction coordinator. Immutable.
 *
 * @param maxTimeoutMs the longest transaction timeout that a producer may request
 * @param idExpirationMs the time after which an unused transactional ID expires
 * @param expiryCheckIntervalMs the interval between checks for expired IDs
 * @param deferTimeoutMs how long a request may wait for the previous transaction to complete
 */
public record TransactionSettings(
        int maxTimeoutMs, long idExpirationMs, long expiryCheckIntervalMs, long deferTimeoutMs) {}
