package io.millrace.log.directory;

import io.millrace.common.ActiveProducer;
import io.millrace.common.KeptLog;
import io.millrace.common.PartitionId;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.RecordCounter;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.recovery.LogLoader;
import io.millrace.log.recovery.LogSurvey;
import io.millrace.log.recovery.MissingRecords;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The closed logs of deleted topics that can be restored. Each is in a directory such as {@code orders-0.ID_restorable-delete}, which
 * Kafka would erase like any deleted log. Bounded by the restorable partitions in the metadata.
 *
 * <p>Thread-safe because the maps are concurrent, and the thread that removes an entry owns its directory.
 */
public final class KeptLogs {
    static final String SUPERSEDED = "its topic was deleted, and this broker has a more recent log of the partition";

    private static final Logger LOG = LoggerFactory.getLogger(KeptLogs.class);
    private static final String SUFFIX = LogFiles.KEPT_DIRECTORY;
    private static final Pattern NAME = Pattern.compile("(\\S+)-(\\d{1,9})\\.([\\w-]{22})" + SUFFIX);

    private final LogEnvironment environment;
    private final Map<PartitionId, Entry> entries = new ConcurrentHashMap<>();
    /** The files of the logs that could not be closed cleanly. */
    private final Map<PartitionId, UnsyncedSegments> unsynced = new ConcurrentHashMap<>();

    /** The restored logs that still have their notes. */
    private final Set<PartitionLog> restored = ConcurrentHashMap.newKeySet();

    /** A closed log does not change, so it is counted once. */
    private final Map<Entry, RecordAmount> counts = new ConcurrentHashMap<>();

    /** A kept log and its directory. Immutable. */
    public record Entry(Path directory, KeptLog log) {
        /** Describes the log by the name that its topic had, which may be shortened. */
        public LocalLog asLocalLog() {
            String name = directory.getFileName().toString();
            TopicPartition former =
                    LogDirectory.parse(name.substring(0, name.lastIndexOf('.'))).orElseThrow();
            return new LocalLog(former, directory, log.partition().topicId(), log.lastEpoch(), LogLifecycle.State.KEPT);
        }
    }

    KeptLogs(LogEnvironment environment) {
        this.environment = environment;
    }

    /** Returns the kept logs in a log directory. Changes nothing. */
    static List<Entry> list(Path logDirectory) throws IOException {
        List<Entry> found = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(logDirectory, "*" + SUFFIX)) {
            for (Path child : children) {
                Matcher name = NAME.matcher(child.getFileName().toString());
                Optional<TopicId> id = name.matches() ? TopicId.parse(name.group(3)) : Optional.empty();
                id.ifPresent(topic -> found.add(new Entry(
                        child, describe(child, new PartitionId(topic, Integer.parseInt(name.group(2)))))));
            }
        }
        return found;
    }

    /** A full disk leaves no note. Such a log must not count as empty, or a restore would prefer a shorter replica. */
    private static KeptLog describe(Path directory, PartitionId partition) {
        Optional<KeptLog> noted = KeptLogNote.read(directory, partition);
        try {
            return noted.isPresent() ? noted.get() : survey(directory, partition);
        } catch (IOException unreadable) {
            LOG.warn("Cannot read {}, so a restore will prefer other replicas: {}", directory, unreadable.toString());
            return new KeptLog(partition, 0, 0, 0, -1, 0, -1, false);
        }
    }

    /** The topic's config is unknown, so gaps are taken as valid. The files cannot prove that the log is intact. */
    private static KeptLog survey(Path directory, PartitionId partition) throws IOException {
        LogSurvey found = LogSurvey.of(
                directory,
                partition.partition(),
                TopicConfig.defaults().with("cleanup.policy", "compact"),
                new LogLoader.Checkpoints(0, 0, false, false, false));
        return new KeptLog(
                partition,
                found.startOffset(),
                found.endOffset(),
                0,
                found.lastRecordEpoch(),
                found.sizeBytes(),
                -1,
                false);
    }

    /** Finds the kept logs of earlier processes, and the logs whose deletion or restore they did not complete. */
    void load(List<LogDirectory> directories, Collection<PartitionLog> logs) throws IOException {
        for (LogDirectory directory : directories) {
            for (Entry entry : list(directory.path())) {
                Entry other = entries.putIfAbsent(entry.log().partition(), entry);
                if (other != null) {
                    boolean keepOther = DuplicateLogs.candidate(other).isPreferredTo(DuplicateLogs.candidate(entry));
                    entries.put(entry.log().partition(), keepOther ? other : entry);
                    moveAside(keepOther ? entry : other, SUPERSEDED);
                }
            }
        }
        for (PartitionLog log : logs) {
            if (KeptLogNote.exists(log.directory())) {
                resume(log, describe(log.directory(), idOf(log)));
            }
        }
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the kept logs without disk access. */
    public List<Entry> all() {
        return List.copyOf(entries.values());
    }

    /** Counts the committed records of one topic's kept logs. Blocks on disk I/O. */
    public Map<Entry, RecordAmount> count(List<Entry> logs) {
        counts.keySet().removeIf(entry -> !entry.equals(entries.get(entry.log().partition())));
        long budgetBytes = RecordCounter.BUDGET_BYTES / Math.max(1, logs.size());
        return logs.stream()
                .collect(Collectors.toMap(
                        log -> log,
                        log -> counts.computeIfAbsent(
                                log, entry -> KeptRecords.count(entry, environment.opener(), budgetBytes))));
    }

    public Optional<Entry> find(PartitionId partition) {
        return Optional.ofNullable(entries.get(partition));
    }

    /**
     * Describes a kept log for the plan of a restore. Empty if it cannot be read. If its directory is gone, the entry is
     * forgotten, so that a restore that accepts the loss can create a new log.
     */
    public Optional<KeptLog> check(Entry entry) {
        if (Files.notExists(entry.directory())) {
            if (entries.remove(entry.log().partition(), entry)) {
                LOG.warn("The log of a deleted topic is missing: {}", entry.directory());
            }
            return Optional.empty();
        }
        return compareWithFiles(entry);
    }

    private Optional<KeptLog> compareWithFiles(Entry entry) {
        try {
            return Optional.of(
                    LogFiles.recordBytes(entry.directory()) >= entry.log().sizeBytes()
                            ? entry.log()
                            : entry.log().incomplete());
        } catch (IOException unreadable) {
            LOG.warn("Cannot read {}: {}", entry.directory(), unreadable.toString());
            return Optional.empty();
        }
    }

    /** Closes a log and renames its directory. On a full disk the log is kept too, but does not count as intact. */
    void add(PartitionLog log, boolean intact) throws IOException {
        Path home = log.directory();
        KeptLog kept = new KeptLog(
                idOf(log),
                log.logStartOffset(),
                log.logEnd().offset(),
                log.highWatermark(),
                log.lastRecordEpoch(),
                log.sizeBytes(),
                openTransactionOffset(log),
                intact
                        && log.firstMissing().isEmpty()
                        && log.corruption().first().isEmpty());
        if (unsynced.containsKey(kept.partition()) || !close(log, kept)) {
            KeptLogNote.delete(home); // That of an earlier deletion.
            kept = kept.incomplete();
        }
        Path directory = home.resolveSibling(
                LogFiles.directoryName(log.topicPartition(), log.topicId().toString(), SUFFIX));
        environment.files().renameDirectory(home, directory);
        restored.remove(log);
        entries.put(kept.partition(), new Entry(directory, kept));
    }

    /** Returns whether the log and its note are durable. */
    private boolean close(PartitionLog log, KeptLog kept) {
        unsynced.put(kept.partition(), UnsyncedSegments.retain(log));
        try {
            log.components().closeForRename();
            release(kept.partition());
            KeptLogNote.write(log.directory(), kept);
            return true;
        } catch (IOException failed) {
            LOG.warn(
                    "{}: the log of the deleted topic was not closed cleanly: {}",
                    log.topicPartition(),
                    failed.toString());
            return false;
        }
    }

    private void fsyncAndRelease(PartitionId partition) throws IOException {
        UnsyncedSegments segments = unsynced.get(partition);
        if (segments != null) {
            segments.fsync();
            release(partition);
        }
    }

    private void release(PartitionId partition) throws IOException {
        UnsyncedSegments segments = unsynced.remove(partition);
        if (segments != null) {
            segments.release();
        }
    }

    /** Closes the files that are still open. Call after the write-ahead logs are closed. */
    void releaseAll() throws IOException {
        for (PartitionId partition : unsynced.keySet()) {
            release(partition);
        }
    }

    /** Durably records that a kept log may lack records. Needs no disk space. */
    public void markIncomplete(Entry entry) throws IOException {
        KeptLog log = entry.log().incomplete();
        try {
            KeptLogNote.write(entry.directory(), log);
        } catch (IOException failed) {
            LOG.warn("Cannot update the note in {}, so it is removed: {}", entry.directory(), failed.toString());
            KeptLogNote.delete(entry.directory());
        }
        FileReplacement.fsync(entry.directory());
        entries.replace(log.partition(), entry, new Entry(entry.directory(), log));
    }

    private static long openTransactionOffset(PartitionLog log) {
        return log.producers().openTransactions().stream()
                .mapToLong(ActiveProducer::transactionFirstOffset)
                .min()
                .orElse(-1);
    }

    /** Opens a kept log under the name of its restored topic. If that fails, the log is still kept. */
    PartitionLog restore(Entry entry, TopicPartition name, TopicConfig config) throws IOException {
        fsyncAndRelease(entry.log().partition());
        KeptLog kept = compareWithFiles(entry).orElse(entry.log().incomplete());
        Path home = entry.directory().resolveSibling(name.toString());
        if (!entries.remove(kept.partition(), entry)) {
            throw new IOException(entry.directory() + " was erased while its topic was restored");
        }
        try {
            FileReplacement.move(entry.directory(), home);
            long recoveryPoint = KeptLogNote.read(home, kept.partition())
                    .map(KeptLog::endOffset)
                    .orElse(0L);
            PartitionLog log = new LogLoader(environment)
                    .load(
                            name,
                            home,
                            config,
                            new LogLoader.Checkpoints(recoveryPoint, kept.startOffset(), kept.intact(), false, false));
            if (log.topicId().equals(TopicId.ZERO)) {
                log.assignTopicId(kept.partition().topicId());
            }
            recordGaps(log);
            resume(log, kept);
            return log;
        } catch (IOException | RuntimeException failed) {
            entries.put(kept.partition(), entry);
            if (Files.notExists(entry.directory()) && Files.exists(home)) {
                environment.files().renameDirectory(home, entry.directory());
            }
            throw failed;
        }
    }

    /** A gap from before the deletion may have left no trace but its marker. Removes no records, because this log may lead. */
    private static void recordGaps(PartitionLog log) throws IOException {
        long missing = Math.min(
                log.firstMissing().orElse(Long.MAX_VALUE),
                MissingRecordsMarker.read(log.directory()).orElse(Long.MAX_VALUE));
        boolean endsInGap = missing < log.logEnd().offset()
                && log.components().state().segments().list().stream()
                        .noneMatch(segment -> segment.baseOffset() >= missing
                                && segment.records().sizeBytes() > 0);
        if (endsInGap) {
            MissingRecords.prepareRefetch(log, missing);
        } else if (!log.corruption().recordGap(missing)) {
            MissingRecordsMarker.delete(log.directory()); // It must not apply to the records that follow.
        }
    }

    private void resume(PartitionLog log, KeptLog kept) throws IOException {
        log.setHighWatermark(Math.max(
                log.highWatermark(), Math.min(kept.highWatermark(), log.logEnd().offset())));
        log.trimmer().advanceLogStart(Math.min(kept.startOffset(), log.logEnd().offset()));
        restored.add(log);
    }

    /** Writes the checkpoints of the logs that have been restored, and removes their notes. After a failure, the next startup does. */
    void completeRestores(LogCheckpointer checkpointer) {
        List<PartitionLog> logs = List.copyOf(restored);
        logs.forEach(restored::remove);
        try {
            if (!logs.isEmpty()) {
                checkpointer.checkpoint();
            }
            for (PartitionLog log : logs) {
                KeptLogNote.delete(log.directory());
            }
        } catch (IOException failed) {
            LOG.warn("Cannot write the checkpoints of restored logs: {}", failed.toString());
        }
    }

    /** Durably marks a kept log for deletion, without a delay. */
    public void erase(Entry entry, DestructionReason reason) throws IOException {
        if (!entries.remove(entry.log().partition(), entry) || Files.notExists(entry.directory())) {
            return;
        }
        release(entry.log().partition());
        LocalLog local = entry.asLocalLog();
        Path marked = entry.directory().resolveSibling(LogDirectory.deletedName(local.name(), local.topicId()));
        try {
            RecordDestruction.delete(marked, DestructionReason.MARKED); // Left by a move between log directories.
            RecordDestruction.mark(entry.directory(), reason, () -> FileReplacement.move(entry.directory(), marked));
        } catch (IOException failed) {
            if (Files.notExists(entry.directory())) {
                environment.deletions().add(marked, 0); // Only the fsync of the rename has failed.
            } else {
                entries.put(entry.log().partition(), entry);
            }
            throw failed;
        }

        environment.deletions().add(marked, 0);
    }

    /** Sets a kept log aside. The reason is a clause that follows "because". */
    public void setAside(Entry entry, String reason) throws IOException {
        fsyncAndRelease(entry.log().partition());
        if (entries.remove(entry.log().partition(), entry) && Files.exists(entry.directory())) {
            moveAside(entry, reason);
        }
    }

    private void moveAside(Entry entry, String reason) throws IOException {
        LocalLog local = entry.asLocalLog();
        environment
                .setAside()
                .add(
                        entry.directory(),
                        local.name(),
                        local.topicId(),
                        entry.log().startOffset(),
                        reason);
    }

    private static PartitionId idOf(PartitionLog log) {
        return new PartitionId(log.topicId(), log.topicPartition().partition());
    }
}
