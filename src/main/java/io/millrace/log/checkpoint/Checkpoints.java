package io.millrace.log.checkpoint;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Lets a log request the next periodic checkpoint, or write the checkpoint files immediately when it cannot wait. Thread-safe
 * because its fields are volatile.
 */
public final class Checkpoints {
    private volatile DirectoryWriter all = directory -> {}; // A no-op while logs load; a full checkpoint follows.
    private volatile Writer logStarts = () -> {};
    private volatile boolean stale;

    /** Writes checkpoint files of all log directories. */
    public interface Writer {
        void write() throws IOException;
    }

    /** Writes the checkpoint files of one log directory. */
    public interface DirectoryWriter {
        void write(Path logDirectory) throws IOException;
    }

    /** Sets the writer of all checkpoint files and the writer of only the log start offset checkpoints. */
    public void writers(DirectoryWriter all, Writer logStarts) {
        this.all = all;
        this.logStarts = logStarts;
    }

    /** Called after a change to the set of logs, or to an offset that is checkpointed. */
    public void markStale() {
        if (!stale) { // Every flush calls this, and a read does not contend with other owners.
            stale = true;
        }
    }

    /** Called by a checkpoint before it reads the logs. */
    public void clearStale() {
        stale = false;
    }

    public boolean isStale() {
        return stale;
    }

    /** Blocks until all checkpoint files of a log directory are up to date. */
    public void write(Path logDirectory) throws IOException {
        all.write(logDirectory);
    }

    /** Blocks until the current log start offsets are checkpointed. */
    public void writeLogStarts() throws IOException {
        logStarts.write();
    }
}
