package io.millrace.feature.schedules.index;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the local replica of a schedule topic's partition. Calls may block on disk I/O. */
public interface ScheduleLog {
    long startOffset();

    long highWatermark();

    /** Returns the offset after the last record that a cleaner has removed, here or in the log that this one was copied from. */
    long tombstoneWatermark();

    /**
     * Reads committed batches, starting with the first that ends at or after {@code offset}. The first batch is whole,
     * even if it exceeds {@code maxBytes}. The last may be partial.
     *
     * @throws IOException if there is no such batch, or it cannot be read
     */
    ByteBuffer read(long offset, int maxBytes) throws IOException;

    /** Returns whether a batch that was read earlier has since been truncated, as after an unclean leader election. */
    boolean wasTruncated(long offset, int leaderEpoch);
}
