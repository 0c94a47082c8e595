package io.millrace.partition;

import io.millrace.partition.transaction.VerificationRequest;

/**
 * Verifies with the transaction coordinator that a partition belongs to a transaction. Implementations must be
 * thread-safe.
 *
 * <p>Called on an owner's thread, so it must not block. Each request eventually gets exactly one result through {@link
 * HostedPartition#onVerified}.
 */
public interface TransactionVerifier {
    void verify(HostedPartition partition, VerificationRequest verification);
}
