package io.millrace.common;

/** The end offset of a leader epoch: the start offset of the next epoch, or the log end offset. Immutable. */
public record EpochEnd(int leaderEpoch, long endOffsetExclusive) {}
