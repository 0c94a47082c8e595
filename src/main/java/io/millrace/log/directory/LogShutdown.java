package io.millrace.log.directory;

import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the logs, and marks the directories that need no recovery. Confined to the thread that stops the broker. */
record LogShutdown(LogEnvironment environment, List<LogDirectory> online, LogCheckpointer checkpointer) {
    private static final Logger LOG = LoggerFactory.getLogger(LogShutdown.class);

    /** A log that fails to close does not affect the others. The directories are unlocked in any case. */
    void close(NamedLogs logs, Runnable onLogClosed) throws IOException {
        Set<LogDirectory> unclean = new HashSet<>(online);
        // A log whose recovery has failed still needs it.
        unclean.removeIf(directory ->
                directory.stoppedCleanly() || logs.unreadableIn(directory).isEmpty());
        List<Path> withWal = new ArrayList<>();
        for (LogDirectory directory : online) {
            if (!closeWriteAheadLog(directory)) {
                withWal.add(directory.path());
                unclean.add(directory);
            }
        }
        for (PartitionLog log : logs.open()) {
            try {
                log.close();
            } catch (IOException | RuntimeException failed) {
                online.stream().filter(directory -> directory.contains(log)).forEach(unclean::add);
                LOG.warn(
                        "{} was not closed cleanly and will be checked at the next startup: {}",
                        log.topicPartition(),
                        failed.toString());
            }
            onLogClosed.run();
        }
        try {
            checkpointer.checkpoint();
            for (LogDirectory directory : online) {
                if (!unclean.contains(directory)) {
                    directory.markClean();
                }
            }
        } finally {
            for (LogDirectory directory : online) {
                directory.close();
            }
        }
        if (!withWal.isEmpty()) {
            throw new IOException(
                    "Some records may be only in the write-ahead log of " + withWal
                            + ". Check the disk and its free space. Start and stop the broker before you copy partitions or open them with Kafka.");
        }
    }

    private boolean closeWriteAheadLog(LogDirectory directory) {
        Optional<WriteAheadLog> wal = environment.writeAheadLogs().in(directory.path());
        try {
            if (wal.isPresent()) {
                wal.get().close();
            }
            return true;
        } catch (IOException failed) {
            LOG.warn(
                    "The write-ahead log in {} was not removed and will be replayed at the next startup: {}",
                    directory.path(),
                    failed.toString());
            return false;
        }
    }
}
