package io.millrace.log;

/**
 * Tracks what is known about the durability of one log's data and directory entries.
 *
 * <p>Thread-safe because each field is a single volatile flag. Flush tickets set them on their own threads, and a race
 * causes at worst one redundant fsync.
 */
final class FlushHealth {
    /** An fsync failed. The kernel may have dropped the dirty pages and may report success for the next fsync. */
    private volatile boolean fsyncFailed;
    /** Whether the entry of the log's directory in its parent has been fsynced. */
    private volatile boolean dirEntryDurable;

    boolean hasFsyncFailed() {
        return fsyncFailed;
    }

    void fsyncFailed(boolean fsyncFailed) {
        this.fsyncFailed = fsyncFailed;
    }

    boolean isDirEntryDurable() {
        return dirEntryDurable;
    }

    void markDirEntryDurable() {
        dirEntryDurable = true;
    }
}
