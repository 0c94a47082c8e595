package io.millrace.log;

/**
 * Tracks what is known about the durability of one log's data.
 *
 * <p>Thread-safe because its field is volatile. Flush tickets set it on their own threads.
 */
final class FlushHealth {
    /** An fsync failed. The kernel may have dropped the dirty pages and may report success for the next fsync. */
    private volatile boolean fsyncFailed;

    boolean hasFsyncFailed() {
        return fsyncFailed;
    }

    void fsyncFailed(boolean fsyncFailed) {
        this.fsyncFailed = fsyncFailed;
    }
}
