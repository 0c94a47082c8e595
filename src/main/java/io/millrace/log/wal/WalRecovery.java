package io.millrace.log.wal;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.text.Amounts;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.file.SetAsideLogs;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the verdicts of {@link WalReplay} at startup, before the logs are loaded, and then deletes the WAL. Replay writes the same
 * bytes to the same positions, so it can be interrupted and repeated. Confined to the starting thread.
 */
public final class WalRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(WalRecovery.class);
    private static final int PROGRESS_STEPS = 20;
    private static final int MIN_PROGRESS_SEGMENTS = 500;

    private final List<Path> directories;
    private final OpenFiles openFiles;
    private final SetAsideLogs setAside;
    private final Set<Path> replayedLogs = new HashSet<>();

    /**
     * The entries of a WAL that belong to no file. Immutable.
     *
     * @param firstMissing the value for the {@link MissingRecordsMarker} of each log directory that lacks such entries
     */
    public record Unapplied(Set<TopicPartition> partitions, Map<Path, Long> firstMissing) {}

    private interface Action {
        void run(WalReader.Append entry, WalReplay.Verdict verdict) throws IOException;
    }

    /** @param directories all online log directories, because an operator may have moved a log between them */
    public WalRecovery(List<Path> directories, OpenFiles openFiles, SetAsideLogs setAside) {
        this.directories = List.copyOf(directories);
        this.openFiles = openFiles;
        this.setAside = setAside;
    }

    public static boolean hasFiles(Path directory) throws IOException {
        return !WalFile.list(directory).isEmpty();
    }

    /** Returns what is missing from a directory that is marked as having a WAL, as a clause. Changes nothing. */
    public static Optional<String> findLoss(Path directory) throws IOException {
        return hasFiles(directory)
                ? WalManifest.findLoss(directory)
                        .map(file -> "is incomplete, because " + file.getFileName() + " is missing or lacks writes")
                : Optional.of("is missing");
    }

    /** Returns what {@link #recover} would set aside, or throws its {@link CorruptWalException}. Changes nothing. */
    public static Unapplied survey(Path directory, List<Path> directories, boolean current) throws IOException {
        OpenFiles readOnly = OpenFiles.withinProcessLimit((path, options) -> FileChannel.open(path));
        try (WalReplay replay = new WalReplay(directory, directories, current, readOnly)) {
            return run(new WalReader(WalFile.list(directory)), replay, current, (entry, verdict) -> {});
        }
    }

    private static Unapplied run(WalReader reader, WalReplay replay, boolean current, Action action)
            throws IOException {
        Set<TopicPartition> partitions = new HashSet<>();
        Map<Path, Long> firstMissing = new HashMap<>();
        reader.forEach(entry -> {
            WalReplay.Verdict verdict = replay.decide(entry);
            if (verdict instanceof WalReplay.Detach detach) {
                partitions.add(entry.partition());
                detach.log()
                        .filter(log -> current && isShorter(log, entry))
                        .ifPresent(log -> firstMissing.putIfAbsent(log, entry.firstOffset()));
            }
            action.run(entry, verdict);
        });
        return new Unapplied(partitions, firstMissing);
    }

    private static boolean isShorter(Path log, WalReader.Append entry) {
        return LogFiles.of(log, entry.baseOffset(), LogFiles.RECORDS).toFile().length() < entry.position();
    }

    /** Returns whether entries were written to the log in this directory, which then needs crash recovery. */
    public boolean hasReplayedTo(Path log) {
        return replayedLogs.contains(log);
    }

    /**
     * Leaves the log directory without a WAL. If this fails, the WAL is kept. Record the result of {@link #findLoss} first.
     *
     * @param current whether {@code meta.properties} records that the directory has a WAL
     */
    public void recover(Path directory, boolean current) throws IOException {
        List<Path> files = WalFile.list(directory);
        WalReader reader = new WalReader(files);
        List<Path> used = reader.files();
        WalManifest.delete(directory);
        // The unused files go first, because the replay may need their space.
        delete(files.stream().filter(file -> !used.contains(file)).toList());
        if (!used.isEmpty()) {
            LOG.info("Replaying the write-ahead log in {}", directory);
            replay(directory, reader, current);
        }
        delete(used); // Oldest first, because an append must not outlive the entry that revokes it.
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            RecordDestruction.delete(file, WalFile.FSYNCED_IN_SEGMENTS);
            FileReplacement.fsync(FileReplacement.directoryOf(file));
        }
    }

    private void replay(Path directory, WalReader reader, boolean current) throws IOException {
        Map<SegmentFile, Long> written = new HashMap<>();
        Map<PartitionId, DetachedEntries> detached = new HashMap<>();
        try (WalReplay replay = new WalReplay(directory, directories, current, openFiles)) {
            Unapplied unapplied = run(reader, replay, current, (entry, verdict) -> {
                switch (verdict) {
                    case WalReplay.Apply apply -> write(apply.segment(), entry, written);
                    case WalReplay.Detach _ -> {
                        PartitionId id = new PartitionId(
                                entry.topicId(), entry.partition().partition());
                        if (!detached.containsKey(id)) {
                            detached.put(id, DetachedEntries.create(setAside, directory, entry));
                        }
                        Objects.requireNonNull(detached.get(id)).add(entry);
                    }
                    case WalReplay.Superseded _ -> {}
                }
            });
            ParallelFsync.forEach(detached.values(), DetachedEntries::fsync);
            for (Map.Entry<Path, Long> log : unapplied.firstMissing().entrySet()) {
                MissingRecordsMarker.write(log.getKey(), log.getValue());
            }
            fsync(written, directory);
        }
    }

    /** Replays the entries that earlier startups have set aside, if their segments are back. */
    public void reattach() throws IOException {
        for (SetAsideLog log : setAside.all()) {
            Map<SegmentFile, Long> written = new HashMap<>();
            AtomicBoolean applied = new AtomicBoolean(true);
            try (WalReplay replay =
                    new WalReplay(FileReplacement.directoryOf(log.directory()), directories, false, openFiles)) {
                boolean read = DetachedEntries.read(log, entry -> {
                    // An empty first segment may be a stand-in, which the operator will replace with the missing log.
                    boolean first = entry.baseOffset() == 0 && entry.position() == 0;
                    if (applied.get()
                            && replay.decide(entry) instanceof WalReplay.Apply apply
                            && !(first && apply.segment().file().sizeBytes() == 0)) {
                        write(apply.segment(), entry, written);
                    } else {
                        applied.set(false);
                    }
                });
                fsync(written, log.directory());
                if (read && applied.get()) {
                    setAside.erase(
                            log.directory(),
                            new DestructionReason.Duplicate(
                                    written.keySet().iterator().next().path()));
                }
            }
        }
    }

    private static void write(ReplayedSegment segment, WalReader.Append entry, Map<SegmentFile, Long> written)
            throws IOException {
        segment.write(entry);
        written.merge(segment.file(), (long) entry.batches().limit(), Long::sum);
    }

    private void fsync(Map<SegmentFile, Long> written, Path source) throws IOException {
        int step = Math.max(MIN_PROGRESS_SEGMENTS, written.size() / PROGRESS_STEPS);
        AtomicInteger done = new AtomicInteger();
        ParallelFsync.forEach(written.keySet(), file -> {
            file.fsync(false);
            int count = done.incrementAndGet();
            if (count % step == 0) {
                LOG.info("Fsynced {} of {} replayed segments", count, written.size());
            }
        });
        written.keySet().forEach(file -> replayedLogs.add(FileReplacement.directoryOf(file.path())));
        if (!written.isEmpty()) {
            LOG.info(
                    "Replayed {} from the write-ahead log in {} to {}",
                    Amounts.bytes(
                            written.values().stream().mapToLong(Long::longValue).sum()),
                    source,
                    Amounts.count(written.size(), "segment"));
        }
    }
}
