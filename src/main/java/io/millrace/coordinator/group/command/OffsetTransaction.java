package io.millrace.coordinator.group.command;

/**
 * The transaction that offsets are committed in. Immutable.
 *
 * @param addsPartition whether the commit implicitly adds the group's partition to the transaction (transaction version 2);
 *     otherwise the producer has already added it
 */
public record OffsetTransaction(String transactionalId, long producerId, short producerEpoch, boolean addsPartition) {}
