package io.millrace.common;

/**
 * Timestamp and size information about the records from a given offset onward. Immutable.
 *
 * @param timestampMs the timestamp of the first record; inside a batch, it is estimated from the batch's first and last
 *     timestamps
 * @param segmentTimestampMs the largest timestamp in the first record's segment, which time-based retention uses
 * @param bytesAfterSegment the size of all later segments, which size-based retention uses
 */
public record UnreadRecords(long timestampMs, long segmentTimestampMs, long bytesAfterSegment) {}
