package io.millrace.service.hosted;

import io.vertx.core.buffer.Buffer;

/** The records of one poll, in the client's format. Confined to the poll. */
public interface PolledRecords {
    int count();

    /** Returns the encoded records. None can be added afterward. */
    Buffer end();
}
