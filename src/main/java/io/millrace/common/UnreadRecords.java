package io.millrace.common;

/**
 * Timestamp and size information about the records from a given offset onward. Immutable.
 *
 * @param timestampMs the timestamp of the first record; inside a batch, it is estimated from the batch's first and last
 *     timestamps
 * @param segmentTimestampMs the timestamp from which retention counts the age of the first record: its own, or the largest in its segment
 * @param bytesAfterSegment the size that retention compares with its limit before it deletes that record: that of all later batches or segments
 */
public record UnreadRecords(long timestampMs, long segmentTimestampMs, long bytesAfterSegment) {}
