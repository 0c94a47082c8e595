package io.millrace.partition.transaction;

/**
 * The transaction that the appends of one request belong to. Immutable.
 *
 * @param addsPartitions whether writing to a partition adds it to the transaction (transaction version 2, KIP-890)
 * @param verifier queries the transaction coordinator
 */
public record ProduceTransaction(String transactionalId, boolean addsPartitions, TransactionVerifier verifier) {}
