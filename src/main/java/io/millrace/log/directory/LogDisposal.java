package io.millrace.log.directory;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes logs out of service, including those that could not be opened and would otherwise block their names. The logs must have no
 * owner. Thread-safe because the maps are concurrent, and one thread at a time handles a partition.
 */
public final class LogDisposal {
    private final LogEnvironment environment;
    private final List<LogDirectory> online;
    private final Map<TopicPartition, PartitionLog> logs;
    private final Map<TopicPartition, LogDirectory> unreadable;
    private final LogMoves moves;
    private final KeptLogs kept;

    LogDisposal(
            LogEnvironment environment,
            List<LogDirectory> online,
            Map<TopicPartition, PartitionLog> logs,
            Map<TopicPartition, LogDirectory> unreadable,
            LogMoves moves) {
        this.environment = environment;
        this.online = online;
        this.logs = logs;
        this.unreadable = unreadable;
        this.moves = moves;
        this.kept = new KeptLogs(environment);
    }

    public KeptLogs kept() {
        return kept;
    }

    public List<LocalLog> all() {
        return Stream.concat(logs.keySet().stream(), unreadable.keySet().stream())
                .distinct()
                .flatMap(name -> find(name).stream())
                .toList();
    }

    public Optional<LocalLog> find(TopicPartition name) {
        PartitionLog log = logs.get(name);
        if (log != null) {
            return Optional.of(new LocalLog(name, log.directory(), log.topicId(), log.latestLeaderEpoch()));
        }
        return Optional.ofNullable(unreadable.get(name))
                .map(directory -> directory.path().resolve(name.toString()))
                .map(path -> new LocalLog(name, path, PartitionMetadataFile.readIfValid(path), -1));
    }

    /**
     * Renames the directory at once ({@code -delete}) and removes it later. See {@link #fsync}.
     *
     * @param delayed whether to wait for {@code file.delete.delay.ms}
     */
    public void delete(LocalLog local, DestructionReason reason, boolean delayed) throws IOException {
        moves.find(local.name()).ifPresent(FutureReplica::cancel);
        Path renamed = local.directory().resolveSibling(LogDirectory.deletedName(local.name(), local.topicId()));
        RecordDestruction.delete(
                renamed, DestructionReason.MARKED); // Left by an earlier log with this ID, or without one.
        RecordDestruction.mark(
                local.directory(), reason, () -> environment.files().renameDirectory(local.directory(), renamed));
        PartitionLog log = forget(local);
        environment
                .deletions()
                .add(renamed, log != null && delayed ? log.config().fileDeleteDelayMs() : 0);
        if (log != null) {
            log.components().state().directory(renamed);
            log.closeWithoutFlush();
            environment.writeAheadLogs().discard(local.name());
        }
    }

    /**
     * Closes the log of a deleted topic and keeps it for a restore. See {@link #fsync}.
     *
     * @param intact false if the caller knows that the log may have lost records
     */
    public void keep(LocalLog local, boolean intact) throws IOException {
        PartitionLog log = logs.get(local.name());
        if (log == null) {
            setAside(local, "its topic was deleted, and the log could not be opened");
            return;
        }
        Optional<KeptLogs.Entry> other =
                kept.find(new PartitionId(local.topicId(), local.name().partition()));
        if (other.isPresent()) {
            if (DuplicateLogs.candidate(other.get()).isPreferredTo(DuplicateLogs.candidate(log))) {
                setAside(local, KeptLogs.SUPERSEDED);
                return;
            }
            kept.setAside(other.get(), KeptLogs.SUPERSEDED);
        }
        moves.find(local.name()).ifPresent(FutureReplica::cancel);
        kept.add(log, intact);
        forget(local);
    }

    /**
     * Closes a log and durably sets it aside.
     *
     * @param reason a clause that follows "because"
     */
    public void setAside(LocalLog local, String reason) throws IOException {
        moves.find(local.name()).ifPresent(FutureReplica::cancel);
        PartitionLog log = logs.get(local.name());
        if (log != null) {
            log.components().writeTail(); // If this fails, the log must stay open for the next attempt.
            log.components().closeForRename();
        }
        environment
                .setAside()
                .add(local.directory(), local.name(), local.topicId(), log == null ? 0 : log.logStartOffset(), reason);
        forget(local);
    }

    /** Returns the log if it was open. */
    private @Nullable PartitionLog forget(LocalLog local) {
        PartitionLog log = logs.remove(local.name());
        LogDirectory directory = online.stream()
                .filter(candidate -> candidate.path().equals(FileReplacement.directoryOf(local.directory())))
                .findFirst()
                .orElseThrow();
        if (log == null) {
            unreadable.remove(local.name());
        } else {
            directory.partitionCount().decrementAndGet();
        }
        directory.onDeleted(local.name());
        environment.checkpoints().markStale();
        environment.deletions().cancelUnder(local.directory());
        return log;
    }

    /** Makes all deletions so far durable. Until then the metadata must keep the record of a deletion. */
    public void fsync() throws IOException {
        LogDirectory.forEach(online, LogDirectory::fsyncDeletions);
    }
}
