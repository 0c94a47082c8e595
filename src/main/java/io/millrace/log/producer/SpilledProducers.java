package io.millrace.log.producer;

import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The producers of a log that were evicted from the heap: a small log-structured merge tree of {@link SpillFile}s. Each file is more
 * than twice as large as the next newer one, so their number and the rewrites of an entry grow logarithmically.
 *
 * <p>The files are scratch space. They are never fsynced and never survive a restart, because snapshots and the log hold the same.
 * Owned by the partition's context.
 */
final class SpilledProducers {
    private static final Logger LOG = LoggerFactory.getLogger(SpilledProducers.class);

    private final ProducerMemory memory;
    private Path directory;

    /** Newest first; an immutable list. */
    private List<SpillFile> files = List.of();

    /** Names are not reused, because a compaction may still look for a file that was merged. */
    private long nextNumber;

    SpilledProducers(Path directory, ProducerMemory memory) {
        this.directory = directory;
        this.memory = memory;
    }

    List<SpillFile> files() {
        return files;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    void directory(Path moved) {
        directory = moved;
        files = files.stream().map(file -> file.movedTo(moved)).toList();
    }

    boolean mayContain(long producerId) {
        return files.stream().anyMatch(file -> file.summary().mayContain(producerId));
    }

    /** The state of a producer in the newest of {@code files} that has it; null if it is unknown or has expired. */
    static @Nullable ProducerState find(List<SpillFile> files, long producerId) throws IOException {
        for (int index = 0; index < files.size(); index++) {
            ProducerEntries entries = files.get(index).find(producerId);
            if (entries != null) {
                return entries.isTombstone() ? null : entries.decode();
            }
        }
        return null;
    }

    /** Writes states to a new file, merged with the newest files of a similar size. Changes nothing if it fails. */
    void add(List<ProducerState> states) throws IOException {
        long count = states.size();
        int merged = 0;
        while (merged < files.size() && files.get(merged).summary().producerCount() <= 2 * count) {
            count += files.get(merged++).summary().producerCount();
        }
        List<SpillFile> sources = files.subList(0, merged);
        SpillSummary summary = new SpillSummary(memory.filterBytesFor(count));
        Path path = nextPath();
        long sizeBytes;
        try (ProducerCursor all =
                new MergedCursor(ProducerCursor.sorted(states.stream()), sources, merged < files.size())) {
            sizeBytes = ProducerSnapshot.write(path, all, summary);
        }
        List<SpillFile> next = new ArrayList<>(files.subList(merged, files.size()));
        next.add(0, new SpillFile(path, sizeBytes, summary, Long.MIN_VALUE));
        replace(next, sources);
        memory.addSpillFile(summary);
    }

    /** Uses a sorted snapshot as the only file. A hard link needs no free disk space and outlives the snapshot. */
    void adopt(Path snapshot, SpillSummary summary, long expiredUpToMs) throws IOException {
        Path path = nextPath();
        try {
            Files.createLink(path, snapshot);
        } catch (FileSystemException | UnsupportedOperationException noLinks) {
            LOG.debug("Cannot link {}, copying it", snapshot, noLinks);
            Files.copy(snapshot, path, StandardCopyOption.REPLACE_EXISTING);
        }
        replace(List.of(new SpillFile(path, Files.size(path), summary, expiredUpToMs)), files);
        memory.addSpillFile(summary);
    }

    private Path nextPath() {
        return directory.resolve(LogFiles.PRODUCER_SPILL + nextNumber++);
    }

    /** Expires producers without rewriting a file. Only the oldest files can be deleted: the others hide older states. */
    void expireUpTo(long timestampMs) {
        List<SpillFile> all =
                files.stream().map(file -> file.expiredUpTo(timestampMs)).toList();
        int kept = all.size();
        while (kept > 0 && all.get(kept - 1).isExpired()) {
            kept--;
        }
        replace(all.subList(0, kept), all.subList(kept, all.size()));
    }

    void clear() {
        replace(List.of(), files);
    }

    private void replace(List<SpillFile> next, List<SpillFile> obsolete) {
        files = List.copyOf(next);
        for (SpillFile file : obsolete) {
            memory.removeSpillFile(file.summary());
            try {
                Files.deleteIfExists(file.path());
            } catch (IOException failed) {
                LOG.warn(
                        "Cannot delete {}; it will be deleted at the next startup: {}", file.path(), failed.toString());
            }
        }
    }
}
