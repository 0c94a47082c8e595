package io.millrace.feature.queues.coordinator;

/**
 * A persisted range of records in the same state. Immutable.
 *
 * @param first the first offset
 * @param last the last offset, inclusive
 * @param state never ACQUIRED, because acquisitions do not survive a leader change
 * @param deliveries the delivery count
 */
public record StoredRun(long first, long last, RecordState state, int deliveries) {}
