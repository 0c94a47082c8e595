package io.millrace.http.stream;

import io.millrace.http.HttpMemory;

/**
 * What a stream has written and its client has not read yet, as a part of {@link HttpMemory}. A stream that waits for records has
 * none. Confined to the event loop of its connection.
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
    boolean take(long wantedBytes) {
        if (bytes + wantedBytes > FREE_BYTES) {
            if (!memory.takeForStream(wantedBytes)) {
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

    /** The client has read everything, or is gone. */
    void clear() {
        memory.giveBackOutput(countedBytes);
        bytes = 0;
        countedBytes = 0;
    }
}
