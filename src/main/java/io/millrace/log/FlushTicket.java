package io.millrace.log;

import io.millrace.log.wal.WalEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A pending flush of a log up to an offset. It is created on the owner's context, fsynced on any thread, and returned
 * to the owner through {@link PartitionLog#onFlushed}.
 */
public interface FlushTicket {
    /** Returns the end offset (exclusive) that is durable once {@link #fsync} returns. */
    LogPosition end();

    /**
     * Returns an entry that makes everything before {@link #end} durable if it is written to the write-ahead log, so that
     * {@link #fsync} is not needed. Null if the flush cannot use that log.
     */
    @Nullable
    WalEntry walEntry();

    /** Fsyncs everything before {@link #end}. Blocks on disk I/O. */
    void fsync() throws IOException;
}
