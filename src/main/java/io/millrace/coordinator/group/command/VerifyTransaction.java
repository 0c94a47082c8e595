package io.millrace.coordinator.group.command;

import io.millrace.coordinator.Effect;

/**
 * An effect that asks the transaction coordinator whether this shard's partition is part of the transaction. The result
 * arrives as a {@link TransactionVerified} with the same attempt. Immutable.
 */
public record VerifyTransaction(OffsetTransaction transaction, long attempt) implements Effect {}
