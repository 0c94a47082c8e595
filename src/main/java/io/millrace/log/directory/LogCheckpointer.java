package io.millrace.log.directory;

import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DiskSpaceReserve;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the checkpoint files of the log directories from the logs of a {@link LogManager}. Thread-safe. */
final class LogCheckpointer {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheckpointer.class);

    private final LogEnvironment environment;
    private final List<LogDirectory> online;
    private final NamedLogs logs;
    private final LogMoves moves;
    /** Serializes checkpoints by the timer, log creation and close. They are rare and take milliseconds. */
    private final ReentrantLock checkpointLock = new ReentrantLock();

    LogCheckpointer(LogEnvironment environment, List<LogDirectory> online, NamedLogs logs, LogMoves moves) {
        this.environment = environment;
        this.online = online;
        this.logs = logs;
        this.moves = moves;
    }

    /** A full disk must not prevent the startup, unless a checkpoint claims records that a log no longer has. */
    void checkpointAfterLoad() throws IOException {
        try {
            checkpoint();
        } catch (IOException failed) {
            if (online.stream().anyMatch(dir -> logsIn(dir).stream().anyMatch(dir.initialCheckpoints()::isAheadOf))) {
                throw failed;
            }
            LOG.warn("Cannot write the log checkpoints, will retry: {}", FileErrorMessages.describe(failed));
        }
    }

    /** Writes the checkpoints unless no log has changed since the last time. Called by a timer. */
    void checkpointIfStale() throws IOException {
        if (environment.checkpoints().isStale() || !moves.all().isEmpty()) {
            checkpoint();
            return;
        }
        checkpointLock.lock();
        try {
            LogDirectory.forEach(online, this::replenishReserve);
        } finally {
            checkpointLock.unlock();
        }
    }

    /** Writes the checkpoints of every directory. */
    void checkpoint() throws IOException {
        checkpointLock.lock();
        try {
            environment.checkpoints().clearStale();
            long backlogBytes = environment.backlog().bytes();
            LogDirectory.forEach(online, directory -> {
                writeCheckpoints(directory);
                replenishReserve(directory);
            });
            environment.backlog().onCheckpointed(backlogBytes);
        } catch (IOException | RuntimeException failed) {
            environment.checkpoints().markStale();
            throw failed;
        } finally {
            checkpointLock.unlock();
        }
    }

    void checkpointDirectory(LogDirectory directory) throws IOException {
        checkpointLock.lock();
        try {
            writeCheckpoints(directory);
        } finally {
            checkpointLock.unlock();
        }
    }

    /** Checkpoints only the log start offsets, because a request is waiting. */
    void checkpointLogStarts() throws IOException {
        checkpointLock.lock();
        try {
            LogDirectory.forEach(
                    online, directory -> directory.checkpointLogStarts(logsIn(directory), environment.mounts()));
        } finally {
            checkpointLock.unlock();
        }
    }

    private void writeCheckpoints(LogDirectory directory) throws IOException {
        DirectoryCheckpoints marks = new DirectoryCheckpoints();
        List<PartitionLog> held = logsIn(directory);
        held.forEach(marks::add);
        moves.all().stream()
                .filter(move -> move.isComplete() && move.targetDirectory() == directory)
                .forEach(move -> marks.add(move.log()));
        logs.unreadableIn(directory).forEach(partition -> marks.copyFrom(partition, directory.initialCheckpoints()));
        directory.checkpoint(marks, held, environment.mounts());
    }

    private void replenishReserve(LogDirectory directory) throws IOException {
        environment.mounts().requireMounted(directory.path());
        DiskSpaceReserve.replenish(directory.path());
    }

    private List<PartitionLog> logsIn(LogDirectory directory) {
        return logs.open().stream().filter(directory::contains).toList();
    }
}
