package io.millrace.partition.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Verifies with the transaction coordinator that a partition belongs to a transaction. Implementations must be
 * thread-safe.
 *
 * <p>Called on an owner's thread, so it must not block. Each request eventually gets exactly one result, on any
 * thread: an error if the partition is not part of the transaction.
 */
public interface TransactionVerifier {
    void verify(
            TopicPartition partition, VerificationRequest verification, Consumer<Optional<OperationError>> onResult);
}
