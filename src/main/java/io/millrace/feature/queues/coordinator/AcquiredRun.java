package io.millrace.feature.queues.coordinator;

/**
 * A range of records that a consumer has acquired. Immutable.
 *
 * @param last the last offset, inclusive
 * @param deliveries the delivery count, including this delivery
 */
public record AcquiredRun(long first, long last, int deliveries) {}
