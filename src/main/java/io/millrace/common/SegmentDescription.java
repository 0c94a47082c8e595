package io.millrace.common;

/**
 * A description of one log segment, for display. Immutable.
 *
 * @param endOffset the base offset of the next segment, current or future
 * @param sizeBytes the size of the records, excluding indexes
 * @param largestTimestampMs the largest record timestamp, or -1 if no record has one
 */
public record SegmentDescription(
        long baseOffset, long endOffset, int sizeBytes, long largestTimestampMs, boolean active) {}
