package io.millrace.log.directory;

import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.recovery.LogLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this broker's moves of logs between log directories, and replaces a log with its completed future replica.
 *
 * <p>Thread-safe because the map is concurrent. Only the partition's owner may call {@link #finish}.
 *
 * <p>The swap is crash-safe at every step: the copy is marked complete, the old directory is renamed for deletion, and
 * the copy takes its name. At startup, a complete copy is promoted if its partition has no directory. Any other copy is
 * deleted, or set aside if its source is missing, and its move is reported so that it can be restarted.
 */
public final class LogMoves {
    private static final Logger LOG = LoggerFactory.getLogger(LogMoves.class);

    private final LogEnvironment environment;
    private final List<LogDirectory> online;
    private final LogPlacement placement;
    private final Map<TopicPartition, FutureReplica> moves = new ConcurrentHashMap<>();
    private final AtomicLong startedCount = new AtomicLong();
    private final Map<TopicPartition, Path> interrupted;

    /**
     * Creates an instance with no moves in progress.
     *
     * @param interrupted the result of {@link #recoverMoves}
     */
    LogMoves(
            LogEnvironment environment,
            List<LogDirectory> online,
            LogPlacement placement,
            Map<TopicPartition, Path> interrupted) {
        this.environment = environment;
        this.online = online;
        this.placement = placement;
        this.interrupted = Map.copyOf(interrupted);
    }

    /**
     * Promotes the complete copies of logs that were renamed for deletion before the broker stopped.
     *
     * @return the other moves, each with its target log directory; their copies are discarded
     */
    static Map<TopicPartition, Path> recoverMoves(List<LogDirectory> online, LogEnvironment environment)
            throws IOException {
        Map<TopicPartition, Path> interrupted = new HashMap<>();
        for (LogDirectory directory : online) {
            for (Path copy : directory.futures()) {
                Optional<String> complete = nameIn(copy, FutureReplica.COMPLETE_FILE);
                if (complete.isPresent() && find(complete.get(), online).isEmpty()) {
                    LOG.info("{}: completing the move to {}", complete.get(), directory.path());
                    FileReplacement.move(copy, directory.path().resolve(complete.get()));
                } else {
                    if (complete.isPresent()) {
                        // The log continues, so a later startup must not promote this copy.
                        deleteMarker(copy, FutureReplica.COMPLETE_FILE);
                        FileReplacement.fsync(copy);
                    }
                    nameIn(copy, FutureReplica.PARTITION_FILE)
                            .flatMap(LogDirectory::parse)
                            .ifPresent(partition -> interrupted.put(partition, directory.path()));
                    discard(copy, online, environment);
                }
            }
        }
        return interrupted;
    }

    /** An unfinished copy is all that is left of a log whose own disk has failed. */
    private static void discard(Path copy, List<LogDirectory> online, LogEnvironment environment) throws IOException {
        String name = copy.getFileName().toString();
        Optional<TopicPartition> partition = nameIn(copy, FutureReplica.PARTITION_FILE)
                .flatMap(LogDirectory::parse)
                .or(() -> LogDirectory.parse(name.substring(0, name.lastIndexOf('.'))));
        Optional<Path> source = partition.flatMap(found -> find(found.toString(), online));
        if (source.isPresent() || LogFiles.recordBytes(copy) == 0) {
            Path marked = copy.resolveSibling(name.substring(0, name.lastIndexOf('-')) + LogFiles.DELETED_DIRECTORY);
            RecordDestruction.delete(marked, DestructionReason.MARKED);
            RecordDestruction.mark(
                    copy,
                    source.<DestructionReason>map(DestructionReason.Duplicate::new)
                            .orElse(DestructionReason.NO_RECORDS),
                    () -> FileReplacement.move(copy, marked));
        } else if (partition.isPresent()) {
            environment
                    .setAside()
                    .add(
                            copy,
                            partition.get(),
                            PartitionMetadataFile.readIfValid(copy),
                            0,
                            "they are the unfinished copy of a move between log directories, and the original log is missing");
        }
    }

    private static void deleteMarker(Path directory, String file) throws IOException {
        RecordDestruction.delete(directory.resolve(file), DestructionReason.NO_RECORDS);
    }

    private static Optional<String> nameIn(Path copy, String file) throws IOException {
        try {
            return Optional.of(Files.readString(copy.resolve(file)));
        } catch (NoSuchFileException without) {
            return Optional.empty();
        }
    }

    private static Optional<Path> find(String partition, List<LogDirectory> online) {
        return online.stream()
                .map(directory -> directory.path().resolve(partition))
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns the moves that the last shutdown or crash interrupted, each with its target log directory. */
    public Map<TopicPartition, Path> interrupted() {
        return interrupted;
    }

    /** Returns the moves in progress. */
    public Collection<FutureReplica> all() {
        return Collections.unmodifiableCollection(moves.values());
    }

    public Optional<FutureReplica> find(TopicPartition partition) {
        return Optional.ofNullable(moves.get(partition));
    }

    /**
     * Creates a future replica in another online directory.
     *
     * @throws IOException if the directory cannot accept it, or the log is already moving
     */
    public FutureReplica begin(PartitionLog log, Path target) throws IOException {
        LogDirectory directory = online.stream()
                .filter(candidate -> candidate.path().equals(target))
                .findFirst()
                .orElseThrow(() -> new IOException(target + " is not an online log directory"));
        environment.mounts().requireMounted(target);
        if (placement.isAvoided(log.topicPartition(), target)) {
            throw new IOException("The disk that was at " + target
                    + " is missing, and mounting it would hide the only replica of " + log.topicPartition()
                    + ". Mount it, or accept the loss of its partitions, and restart the broker.");
        }
        Path copy = directory.path().resolve(LogDirectory.futureName(log.topicPartition(), uniqueId()));
        FutureReplica future = new FutureReplica(log, directory, copy);
        if (moves.putIfAbsent(log.topicPartition(), future) != null) {
            throw new IOException(log.topicPartition() + " is already being moved");
        }
        unmarkOtherCopies(future);
        return future;
    }

    /**
     * Unmarks the partition's leftover copies, which may remain until the next cleanup, so that their moves are not
     * resumed.
     */
    private void unmarkOtherCopies(FutureReplica future) throws IOException {
        String partition = future.log().topicPartition().toString();
        for (LogDirectory directory : online) {
            for (Path copy : directory.futures()) {
                if (!copy.equals(future.directory())
                        && nameIn(copy, FutureReplica.PARTITION_FILE).equals(Optional.of(partition))) {
                    deleteMarker(copy, FutureReplica.PARTITION_FILE);
                }
            }
        }
    }

    private String uniqueId() {
        return Long.toHexString(environment.clock().nowMs()) + "-" + startedCount.incrementAndGet();
    }

    /** Ensures that a canceled move is not resumed after a restart. */
    public void unmark(FutureReplica future) throws IOException {
        if (Files.exists(future.directory().resolve(FutureReplica.PARTITION_FILE))) {
            deleteMarker(future.directory(), FutureReplica.PARTITION_FILE);
            FileReplacement.fsync(future.directory());
        }
    }

    /** Cancels a move and deletes its copy, which must not be in use. */
    public void abort(FutureReplica future) throws IOException {
        moves.remove(future.log().topicPartition(), future);
        deleteMarker(future.directory(), FutureReplica.COMPLETE_FILE);
        try {
            unmark(future);
        } finally {
            RecordDestruction.delete(future.directory(), FutureReplica.COPY);
        }
    }

    /**
     * Copies the remainder and switches to the copy. Runs on the context of the partition's owner.
     *
     * @return false if too much remains to copy while appends wait; the copy must catch up further first
     * @throws IOException if the move failed; the log stays in its directory
     */
    public boolean finish(FutureReplica future) throws IOException {
        PartitionLog log = future.log();
        if (!future.isNearlyCaughtUp() && !future.isCancelled()) {
            return false;
        }
        // Finds a failing source disk before there is a rename to undo.
        FileReplacement.fsync(FileReplacement.directoryOf(log.directory()));
        // The partition may have been in the target directory before.
        environment.writeAheadLogs().revoke(future.target(), log.topicPartition());
        future.complete();
        // Includes the copy, or a crash after the rename would lose the log start offset.
        environment.checkpoints().write(future.target());
        Path home = log.directory();
        // Unique, because the directory that an earlier move has left may be being deleted.
        Path former = home.resolveSibling(
                LogFiles.directoryName(log.topicPartition(), uniqueId(), LogFiles.DELETED_DIRECTORY));
        Path next = future.target().resolve(log.topicPartition().toString());
        RecordDestruction.delete(former, DestructionReason.MARKED);
        swapDirectories(future, home, former, next);
        moves.remove(log.topicPartition(), future);
        online.stream()
                .filter(directory -> directory.path().equals(home.getParent()))
                .forEach(directory -> directory.partitionCount().decrementAndGet());
        future.targetDirectory().partitionCount().incrementAndGet();
        environment.deletions().cancelUnder(home);
        environment.deletions().add(former, log.config().fileDeleteDelayMs());
        deleteMarker(next, FutureReplica.COMPLETE_FILE);
        deleteMarker(next, FutureReplica.PARTITION_FILE);
        environment.checkpoints().write(FileReplacement.directoryOf(home));
        LOG.info("{}: moved from {} to {}", log.topicPartition(), home.getParent(), future.target());
        return true;
    }

    private void swapDirectories(FutureReplica future, Path home, Path former, Path next) throws IOException {
        PartitionLog log = future.log();
        try {
            RecordDestruction.mark(
                    home,
                    new DestructionReason.Duplicate(future.directory()),
                    () -> environment.files().renameDirectory(home, former));
            FileReplacement.fsync(FileReplacement.directoryOf(former));
            FileReplacement.move(future.directory(), next);
            LogLoader.Checkpoints whole =
                    new LogLoader.Checkpoints(log.logEnd().offset(), log.logStartOffset(), true, false, false);
            PartitionLog copy = new LogLoader(environment).load(log.topicPartition(), next, log.config(), whole);
            log.relocate(copy, former);
        } catch (IOException | RuntimeException failed) {
            moveBack(next, future.directory(), failed);
            if (!moveBack(former, home, failed)) {
                moves.remove(log.topicPartition(), future); // Keeps the copy, which the next startup may need.
                LOG.error(
                        "{}: cannot undo the failed move out of {}. Check the disk and restart the broker",
                        log.topicPartition(),
                        home,
                        failed);
            }
            throw failed;
        }
    }

    /** Undoes a rename if it took place, and returns whether the old name is durable. */
    private static boolean moveBack(Path renamed, Path original, Exception cause) {
        try {
            if (!Files.exists(original)) {
                FileReplacement.move(renamed, original);
            }
            return true;
        } catch (IOException failed) {
            cause.addSuppressed(failed);
            return false;
        }
    }
}
