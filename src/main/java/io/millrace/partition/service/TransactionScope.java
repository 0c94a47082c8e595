package io.millrace.partition.service;

/**
 * The transaction that a produce request belongs to. Immutable.
 *
 * @param addsPartitions whether writing to a partition adds it to the transaction (transaction version 2); otherwise the producer
 *     has already added it
 */
public record TransactionScope(String transactionalId, boolean addsPartitions) {}
