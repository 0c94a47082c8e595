package io.millrace.log.producer;

/**
 * A transaction whose marker has just been appended. Immutable.
 *
 * @param firstOffset offset of its first record
 * @param lastOffset offset of its marker
 */
public record CompletedTransaction(long producerId, long firstOffset, long lastOffset, boolean aborted) {}
