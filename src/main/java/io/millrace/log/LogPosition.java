package io.millrace.log;

/**
 * An offset with the physical location of its batch: the segment's base offset and the byte position in the segment
 * file. Immutable.
 */
public record LogPosition(long offset, long segmentBaseOffset, int position) {}
