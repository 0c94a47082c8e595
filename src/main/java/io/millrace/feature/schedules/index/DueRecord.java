package io.millrace.feature.schedules.index;

/** The place of a pending record in the order of delivery: by due time, then by offset. Immutable. */
public record DueRecord(long dueMs, long offset) {}
