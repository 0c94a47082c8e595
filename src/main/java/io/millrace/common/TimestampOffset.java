package io.millrace.common;

/** The result of an offset lookup by timestamp. Immutable. */
public record TimestampOffset(long timestampMs, long offset, int leaderEpoch) {}
