package io.millrace.common;

/**
 * An entry of the transaction index: one aborted transaction, for read-committed consumers. Immutable.
 *
 * @param firstOffset offset of the first record of the transaction
 * @param lastOffset offset of its abort marker
 * @param lastStableOffset last stable offset when the marker was written
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
