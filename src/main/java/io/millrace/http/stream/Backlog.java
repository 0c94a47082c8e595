package io.millrace.http.stream;

import io.millrace.http.HttpMemory;

/**
 * Accounts in {@link HttpMemory} for the bytes that a stream has written and its client has not read yet. A stream that
 * waits for records has none. Confined to the connection's event loop.
 */
final class Backlog {
    /** Always allowed, so that every stream makes progress however many others are slow. */
    static final int FREE_BYTES = 4 << 10;

    private final HttpMemory memory;
    private long bytes;
    private long countedBytes;

    Backlog(HttpMemory memory) {
        this.memory = memory;
    }

    /** Counts bytes that are about to be written. Returns false if there is no memory for them. */
    boolean tryReserve(long wantedBytes) {
        if (bytes + wantedBytes > FREE_BYTES) {
            if (!memory.tryReserveForStream(wantedBytes)) {
                return false;
            }
            countedBytes += wantedBytes;
        }
        bytes += wantedBytes;
        return true;
    }

    long bytes() {
        return bytes;
    }

    /** Called when the client has read everything or disconnected. */
    void clear() {
        memory.releaseOutput(countedBytes);
        bytes = 0;
        countedBytes = 0;
    }
}
