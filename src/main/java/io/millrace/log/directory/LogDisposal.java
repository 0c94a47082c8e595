package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes logs out of service, including those that could not be opened and would otherwise block their names. The logs must have no
 * owner. Thread-safe because the maps are concurrent, and one thread at a time handles a partition.
 */
public final class LogDisposal {
    private final LogEnvironment environment;
    private final List<LogDirectory> online;
    private final NamedLogs logs;
    private final LogMoves moves;
    private final KeptLogs kept;

    LogDisposal(LogEnvironment environment, List<LogDirectory> online, NamedLogs logs, LogMoves moves) {
        this.environment = environment;
        this.online = online;
        this.logs = logs;
        this.moves = moves;
        this.kept = new KeptLogs(environment);
    }

    public KeptLogs kept() {
        return kept;
    }

    /** Returns the logs in all states. */
    public List<LocalLog> all() {
        return Stream.concat(logs.all(), closed(id -> true).stream()).toList();
    }

    /** Returns the logs of some topics that are kept or set aside. */
    public List<LocalLog> closed(Predicate<TopicId> topics) {
        return Stream.concat(
                        kept.all().stream()
                                .filter(entry ->
                                        topics.test(entry.log().partition().topicId()))
                                .map(KeptLogs.Entry::asLocalLog),
                        environment.setAside().all().stream()
                                .filter(log -> topics.test(log.topicId()))
                                .map(LocalLog::of))
                .toList();
    }

    /** Returns the log that holds a name. */
    public Optional<LocalLog> find(TopicPartition name) {
        return logs.find(name);
    }

    /**
     * Renames the directory at once ({@code -delete}) and removes it later. See {@link #fsync}.
     *
     * @param delayed whether to wait for {@code file.delete.delay.ms}
     */
    public void delete(LocalLog local, DestructionReason reason, boolean delayed) throws IOException {
        switch (local.state()) {
            case OPEN, UNREADABLE -> deleteNamed(local, reason, delayed);
            case KEPT -> {
                Optional<KeptLogs.Entry> entry = kept.find(local.partition());
                if (entry.isPresent()) {
                    kept.erase(entry.get(), reason);
                }
            }
            case SET_ASIDE, DETACHED -> environment.setAside().erase(local.directory(), reason);
            case ERASED -> {}
        }
    }

    /** Has the write-ahead logs, and the directories of these purged topics that await their deletion, removed without a delay. */
    public void eraseRemains(Set<TopicId> topics) throws IOException {
        environment.writeAheadLogs().all().forEach(WriteAheadLog::requestDeletion);
        LogDirectory.forEach(
                online,
                directory -> directory.leftovers().stream()
                        .filter(marked -> topics.contains(PartitionMetadataFile.readIfValid(marked)))
                        .forEach(marked -> environment.deletions().add(marked, 0)));
    }

    private void deleteNamed(LocalLog local, DestructionReason reason, boolean delayed) throws IOException {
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
        PartitionLog log = Objects.requireNonNull(logs.open(local.name()), "only an open log can be kept");
        Optional<KeptLogs.Entry> other = kept.find(local.partition());
        if (other.isPresent()) {
            if (DuplicateLogs.candidate(other.get()).isPreferredTo(DuplicateLogs.candidate(log))) {
                setAsideNamed(local, KeptLogs.SUPERSEDED);
                return;
            }
            kept.setAside(other.get(), KeptLogs.SUPERSEDED);
        }
        moves.find(local.name()).ifPresent(FutureReplica::cancel);
        kept.add(log, intact);
        forget(local);
    }

    /**
     * Closes a log and durably sets it aside. A log without records is deleted instead.
     *
     * @param reason a clause that follows "because"
     */
    public void setAside(LocalLog local, String reason) throws IOException {
        if (!local.hasRecords()) {
            delete(local, DestructionReason.NO_RECORDS, false);
        } else if (local.holdsName()) {
            setAsideNamed(local, reason);
        } else {
            Optional<KeptLogs.Entry> entry = kept.find(local.partition());
            if (entry.isPresent()) {
                kept.setAside(entry.get(), reason);
            }
        }
    }

    private void setAsideNamed(LocalLog local, String reason) throws IOException {
        moves.find(local.name()).ifPresent(FutureReplica::cancel);
        PartitionLog log = logs.open(local.name());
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
        if (log != null) {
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
