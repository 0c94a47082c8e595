package io.millrace.coordinator.transaction;

import io.millrace.coordinator.Effect;

/**
 * An effect that allocates a producer ID for {@link AbortTimedOut}, when a transaction has timed out and its producer's
 * epochs are exhausted. Immutable.
 */
public record FreshProducerIdForAbort(String transactionalId, ProducerIdentity producer) implements Effect {}
