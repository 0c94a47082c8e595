package io.millrace.log;

import java.io.IOException;

/**
 * Lets a log write the checkpoint files immediately, when it cannot wait for the periodic checkpoint. Thread-safe
 * because the writers are volatile.
 */
public final class Checkpoints {
    private volatile Writer all = () -> {}; // A no-op while logs load; a full checkpoint follows.
    private volatile Writer logStarts = () -> {};

    /** Writes checkpoint files of all log directories. */
    public interface Writer {
        void write() throws IOException;
    }

    /** Sets the writer of all checkpoint files and the writer of only the log start offset checkpoints. */
    public void writers(Writer all, Writer logStarts) {
        this.all = all;
        this.logStarts = logStarts;
    }

    /** Blocks until all checkpoint files are up to date. */
    public void write() throws IOException {
        all.write();
    }

    /** Blocks until the current log start offsets are checkpointed. */
    public void writeLogStarts() throws IOException {
        logStarts.write();
    }
}
