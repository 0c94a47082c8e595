package io.millrace.coordinator.transaction.service;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.coordinator.transaction.AddPartitions;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Operations on the transactional IDs that this broker coordinates; other IDs fail with NOT_COORDINATOR. A response is
 * sent only after the state it depends on is committed.
 */
public interface TransactionService {
    /** Initializes a producer with the transactional ID and fences the previous one. */
    Future<Outcome<ProducerIdentity>> initProducer(
            String transactionalId, int timeoutMs, Optional<ProducerIdentity> expected);

    /**
     * Adds partitions to the transaction, or verifies that they belong to it.
     *
     * @return for each partition in order, the error, or empty on success
     */
    Future<List<Optional<OperationError>>> addPartitions(AddPartitions command);

    /** Adds the partition that holds the offsets of a group. */
    Future<Optional<OperationError>> addOffsets(String transactionalId, ProducerIdentity producer, String groupId);

    /**
     * Ends a transaction. The outcome is final on completion and becomes visible soon after.
     *
     * @param clientVersion 2 if the producer uses a new epoch for its next transaction
     * @return the producer ID and epoch to continue with
     */
    Future<Outcome<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean commit, int clientVersion);

    /** Returns the state of a transactional ID. */
    Future<Outcome<Transaction>> describe(String transactionalId);

    /** Lists the transactional IDs that this broker coordinates. Fails while any shard is loading. */
    Future<Outcome<ListTransactions.Reply>> list(ListTransactions command);
}
