package io.millrace.log.wal;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides for each entry of one WAL which file it belongs to, in any log directory. An absent file proves nothing, so an entry is
 * dropped only if the files show what has replaced it. Changes no file. Confined to one thread.
 */
final class WalReplay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(WalReplay.class);

    /** What happens to an entry. */
    sealed interface Verdict {}

    record Apply(ReplayedSegment segment) implements Verdict {}

    /** Retention, compaction or the deletion of the log has removed the entry's file. */
    record Superseded() implements Verdict {}

    /** @param log the log that lacks the entry, if it is present */
    record Detach(Optional<Path> log) implements Verdict {}

    private record SegmentName(TopicPartition partition, TopicId topicId, long baseOffset) {}

    private final Path home;
    private final List<Path> directories;
    private final boolean current;
    private final OpenFiles openFiles;
    private final ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
    private final Map<SegmentName, Verdict> verdicts = new HashMap<>();
    private final List<SegmentFile> opened = new ArrayList<>();

    /**
     * Prepares a replay.
     *
     * @param home the log directory that has the entries
     * @param current whether they are in the WAL that this directory last used, rather than a leftover or a copy
     */
    WalReplay(Path home, List<Path> directories, boolean current, OpenFiles openFiles) {
        this.home = home;
        this.directories =
                Stream.concat(Stream.of(home), directories.stream()).distinct().toList();
        this.current = current;
        this.openFiles = openFiles;
    }

    /** Call for the entries in their order. */
    Verdict decide(WalReader.Append entry) throws IOException {
        SegmentName name = new SegmentName(entry.partition(), entry.topicId(), entry.baseOffset());
        Verdict verdict = verdicts.get(name);
        if (verdict == null) {
            verdict = locate(entry);
        } else if (verdict instanceof Apply apply && !apply.segment().accept(entry, false)) {
            verdict = explain(FileReplacement.directoryOf(apply.segment().file().path()), entry.baseOffset());
        }
        verdicts.put(name, verdict);
        return verdict;
    }

    private Verdict locate(WalReader.Append entry) throws IOException {
        List<Path> logs = logsOf(entry);
        for (Path log : logs) {
            Path path = LogFiles.of(log, entry.baseOffset(), LogFiles.RECORDS);
            if (Files.isRegularFile(path)) {
                SegmentFile file =
                        new SegmentFile(openFiles, path, (int) Math.min(Files.size(path), Integer.MAX_VALUE));
                opened.add(file);
                ReplayedSegment segment = new ReplayedSegment(
                        file, hasGaps(log) && baseOffsets(log).higher(entry.baseOffset()) != null, window);
                if (segment.accept(entry, current && home.equals(log.getParent()))) {
                    return new Apply(segment);
                }
            }
        }
        if (!logs.isEmpty()) {
            return explain(logs.get(0), entry.baseOffset());
        }
        return Files.exists(home.resolve(nameOf(entry, LogFiles.DELETED_DIRECTORY)))
                ? new Superseded()
                : new Detach(Optional.empty());
    }

    /** The kept log of a deleted topic still has entries if its disk failed at the deletion. */
    private List<Path> logsOf(WalReader.Append entry) throws IOException {
        List<Path> logs = new ArrayList<>();
        for (Path directory : directories) {
            for (String name : List.of(entry.partition().toString(), nameOf(entry, LogFiles.KEPT_DIRECTORY))) {
                Path log = directory.resolve(name);
                if (Files.isDirectory(log) && !belongsToAnotherTopic(log, entry.topicId())) {
                    logs.add(log);
                }
            }
        }
        return logs;
    }

    private static String nameOf(WalReader.Append entry, String suffix) {
        return LogFiles.directoryName(entry.partition(), entry.topicId().toString(), suffix);
    }

    private static boolean belongsToAnotherTopic(Path log, TopicId topicId) throws IOException {
        try {
            return !topicId.equals(TopicId.ZERO)
                    && !PartitionMetadataFile.read(log).orElse(topicId).equals(topicId);
        } catch (CheckpointFile.MalformedException corrupt) {
            LOG.warn("Replaying the write-ahead log without checking the topic ID: {}", corrupt.getMessage());
            return false;
        }
    }

    /** The broker deletes a segment's index first, and only while a later segment exists. */
    private static Verdict explain(Path log, long baseOffset) throws IOException {
        NavigableSet<Long> present = baseOffsets(log);
        boolean deleted =
                !present.contains(baseOffset) && Files.notExists(LogFiles.of(log, baseOffset, LogFiles.OFFSET_INDEX));
        boolean expired = deleted && present.lower(baseOffset) == null;
        boolean compacted = hasGaps(log) && (deleted || present.contains(baseOffset));
        boolean marked = !present.contains(baseOffset)
                && Files.exists(LogFiles.of(log, baseOffset, LogFiles.RECORDS + LogFiles.DELETED));
        return marked || (present.higher(baseOffset) != null && (expired || compacted))
                ? new Superseded()
                : new Detach(Optional.of(log));
    }

    private static boolean hasGaps(Path log) {
        return new OffsetGapMarker(log).gapsAllowed();
    }

    private static NavigableSet<Long> baseOffsets(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(LogFiles.RECORDS))
                    .flatMapToLong(name -> LogFiles.offsetOf(name).stream())
                    .boxed()
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    @Override
    public void close() throws IOException {
        for (SegmentFile file : opened) {
            file.release();
        }
    }
}
