package io.millrace.feature.mirror.runtime;

/**
 * The end of a log in this cluster. Immutable.
 *
 * @param endOffset the end offset visible to consumers
 * @param leaderEpoch the current leader epoch; no record has a later one
 */
public record LogEndAndEpoch(long endOffset, int leaderEpoch) {}
