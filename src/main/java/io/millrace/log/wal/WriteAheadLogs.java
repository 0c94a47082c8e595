package io.millrace.log.wal;

import io.millrace.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The WALs of a broker, by log directory. Empty if {@code log.wal.bytes} is 0. Thread-safe because the map is concurrent. */
public final class WriteAheadLogs {
    private final Map<Path, WriteAheadLog> byDirectory = new ConcurrentHashMap<>();

    public void add(Path logDirectory, WriteAheadLog wal) {
        byDirectory.put(logDirectory, wal);
    }

    public Optional<WriteAheadLog> in(Path logDirectory) {
        return Optional.ofNullable(byDirectory.get(logDirectory));
    }

    public Collection<WriteAheadLog> all() {
        return Collections.unmodifiableCollection(byDirectory.values());
    }

    /** See {@link WriteAheadLog#revoke}. */
    public void revoke(Path logDirectory, TopicPartition partition) throws IOException {
        WriteAheadLog wal = byDirectory.get(logDirectory);
        if (wal != null) {
            wal.revoke(partition);
        }
    }
}
