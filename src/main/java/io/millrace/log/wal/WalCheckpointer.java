package io.millrace.log.wal;

import static io.millrace.log.wal.WriteAheadLog.FILES;

import io.millrace.common.Clock;
import io.millrace.common.concurrent.Pacer;
import io.millrace.log.file.FileOpener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Creates, recycles and deletes the files of a WAL. Files with frames are always invalidated oldest first, because an append must not
 * outlive the entry that revokes it. The caller lets one thread at a time use this object; any thread may call {@link #needsFiles}.
 */
final class WalCheckpointer {
    private final Path directory;
    private final int fileBytes;
    private final FileOpener opener;
    private final Clock clock;
    private final WalMarker marker;
    private final WalWriter writer;
    private final SegmentSync segments;
    private final SegmentWriteback writeback;
    private final List<WalFile> files = new ArrayList<>();
    private volatile int fileCount;
    private long generation;
    private List<WalManifest.Entry> listed = List.of();

    WalCheckpointer(Path directory, int fileBytes, FileOpener opener, Clock clock, WalMarker marker, WalWriter writer) {
        this.directory = directory;
        this.fileBytes = fileBytes;
        this.opener = opener;
        this.clock = clock;
        this.marker = marker;
        this.writer = writer;
        this.segments = new SegmentSync(writer);
        this.writeback = new SegmentWriteback(writer, this::isRunningOutOfSpace);
    }

    private boolean isRunningOutOfSpace() {
        return writer.freeBytes() < (long) fileBytes * fileCount / 4;
    }

    int fileCount() {
        return fileCount;
    }

    /** The WAL grows to twice the files in use, so it has its full size when the first checkpoint starts. */
    boolean needsFiles() {
        return fileCount < Math.min(FILES, Math.max(1, 2 * ((writer.usedBytes() + fileBytes - 1) / fileBytes)));
    }

    void addFile(Pacer pacer) throws IOException {
        marker.setWalInUse(true);
        WalFile file = WalFile.create(opener, directory.resolve(WalFile.PREFIX + files.size()), fileBytes, pacer);
        files.add(file);
        fileCount = files.size();
        file.recycle(++generation, clock.monotonicMs());
        writer.addSpare(file);
    }

    /** Writes the manifest if a file has changed. A file without a durable header is not listed, and stays unused. */
    void updateManifest() throws IOException {
        List<WalManifest.Entry> entries = IntStream.range(0, files.size())
                .mapToObj(number -> files.get(number).manifestEntry(number))
                .filter(entry -> entry.header().generation() > 0)
                .toList();
        if (!writer.isStopped() && !entries.equals(listed)) {
            WalManifest.write(directory, entries);
            listed = entries;
        }
    }

    void fsyncPieces(Pacer pacer) throws IOException {
        writeback.fsyncPieces(pacer);
    }

    /** Recycles the oldest file, after fsyncing the segments that still depend on it. The file must be full. */
    void checkpointOldest(Pacer pacer) throws IOException {
        WalFile oldest = writer.usedFiles().get(0);
        Set<WalTarget> targets = writer.targetsIn(List.of(oldest));
        writeback.fsyncAll(
                targets.stream()
                        .filter(target -> target.needsWriteback(oldest.generation()))
                        .toList(),
                pacer);
        if (targets.stream().anyMatch(WalTarget::hasFsyncFailed)) {
            checkpointAll(); // A repair reads the whole WAL, so it should not be repeated for each file.
        } else {
            recycle(oldest);
        }
    }

    /** Fsyncs or repairs all segments that have entries, and recycles the full files. Appends continue meanwhile. */
    void checkpointAll() throws IOException {
        List<WalFile> used = writer.usedFiles();
        segments.fsync(writer.targetsIn(used));
        for (WalFile file : used.subList(0, Math.max(0, used.size() - 1))) {
            recycle(file);
        }
    }

    /** Holds the writer's lock, because a repair may be reading the file. */
    private void recycle(WalFile oldest) throws IOException {
        writer.runExclusively(() -> {
            try {
                oldest.recycle(++generation, clock.monotonicMs());
            } catch (IOException failed) {
                writer.stop();
                throw failed;
            }
            writer.removeOldest();
            writer.addSpare(oldest);
        });
    }

    /** Stops writing, fsyncs all segments that have entries, and deletes the WAL. Needs no free disk space. Can be retried. */
    void deleteAll() throws IOException {
        writer.stop();
        WalManifest.delete(directory);
        listed = List.of();
        List<WalFile> used = writer.usedFiles();
        for (WalFile file : List.copyOf(files)) {
            if (!used.contains(file)) {
                file.delete(); // First, because the segments' tails may need its space.
                files.remove(file);
            }
        }
        segments.fsync(writer.targetsIn(used));
        for (WalFile file : used) {
            writer.runExclusively(() -> {
                file.delete();
                writer.removeOldest();
            });
            files.remove(file);
        }

        fileCount = 0;
        marker.setWalInUse(false);
        writer.restart();
    }

    boolean hasFileOlderThan(long ageMs) {
        long nowMs = clock.monotonicMs();
        return files.stream().anyMatch(file -> nowMs - file.recycledMs() > ageMs);
    }

    /** Closes the files that {@link #deleteAll} could not delete. */
    void close() throws IOException {
        for (WalFile file : files) {
            file.close();
        }
    }
}
