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

    /** See {@link WriteAheadLog#revoke}. Includes the directories that the log has left, because a replay follows a moved log. */
    public void revoke(Path logDirectory, TopicPartition partition) throws IOException {
        for (Map.Entry<Path, WriteAheadLog> wal : byDirectory.entrySet()) {
            if (wal.getKey().equals(logDirectory) || wal.getValue().hasEntries(partition)) {
                wal.getValue().revoke(partition);
            }
        }
    }

    /** See {@link WriteAheadLog#discard}. */
    public void discard(TopicPartition partition) {
        byDirectory.values().stream().filter(wal -> wal.hasEntries(partition)).forEach(wal -> wal.discard(partition));
    }
}
