package io.millrace.log;

import java.io.IOException;

/**
 * A pending flush of a log up to an offset. It is created on the owner's context, fsynced on any thread, and returned
 * to the owner through {@link PartitionLog#onFlushed}.
 */
public interface FlushTicket {
    /** Returns the end offset (exclusive) that is durable once {@link #fsync} returns. */
    LogPosition end();

    /** Fsyncs everything before {@link #end}. Blocks on disk I/O. */
    void fsync() throws IOException;
}
