package io.millrace.log.file;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets logs share the fsyncs of their log directories. One fsync covers every entry that existed when it began. Thread-safe
 * because each directory has a lock.
 */
public final class DirectoryFsyncs {
    private final AtomicLong sequence = new AtomicLong();

    /** For each directory, the mark at which its last successful fsync began. */
    private final Map<Path, AtomicLong> durable = new ConcurrentHashMap<>();

    /** Returns a mark that stands for all entries that exist now. */
    public long mark() {
        return sequence.incrementAndGet();
    }

    /** Blocks until the directory's entries as of a mark are durable. */
    public void fsync(Path directory, long mark) throws IOException {
        AtomicLong covered = durable.computeIfAbsent(directory, first -> new AtomicLong());
        if (covered.get() > mark) {
            return;
        }
        synchronized (covered) {
            if (covered.get() < mark) {
                long begun = mark();
                FileReplacement.fsync(directory);
                covered.set(begun);
            }
        }
    }
}
