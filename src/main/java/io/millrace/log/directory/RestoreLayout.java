package io.millrace.log.directory;

import static io.millrace.common.file.FreeSpace.BLOCK_BYTES;
import static io.millrace.common.file.FreeSpace.inBlocks;

import io.millrace.common.file.FreeSpace;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Spreads the logs of a restore over the log directories by free space, counting the files that the first start adds. Confined to one thread. */
public final class RestoreLayout {
    /** The offset index and the time index have 20 bytes for every 4 KB of records. */
    private static final int RECORD_BYTES_PER_INDEX_BYTE = 200;

    /** The directory, the topic ID, the leader epochs, the segment manifest and a producer snapshot. */
    private static final long BYTES_PER_LOG = 5 * BLOCK_BYTES;

    /** The space that the metadata log preallocates, twice while its snapshot is written. */
    private static final long BYTES_PER_BROKER = 2 << 20;

    /** The files of {@code DiskSpaceReserve}. */
    private static final long BYTES_PER_DIRECTORY = 1 << 20;

    private final List<Path> logDirs;
    private final Map<Path, FreeSpace> spaces = new HashMap<>();
    private final Map<FileStore, Long> neededBytes = new HashMap<>();
    private final Map<String, Path> homes = new HashMap<>();

    /**
     * Changes nothing.
     *
     * @param logs the sizes of each log's segments, by the name of its directory
     * @param otherBytes the space of the remaining files, which go to the first directory
     * @throws FreeSpace.ExceededException if the logs do not fit
     */
    public RestoreLayout(List<Path> logDirs, Map<String, List<Long>> logs, long otherBytes, FreeSpace.Reserve reserve)
            throws IOException {
        this.logDirs = List.copyOf(logDirs);
        Map<FileStore, Long> availableBytes = new HashMap<>();
        for (Path directory : logDirs) {
            FreeSpace space = FreeSpace.of(directory, reserve, "the restore to " + directory);
            spaces.put(directory, space);
            availableBytes.put(space.disk(), space.availableBytes());
            neededBytes.merge(
                    space.disk(), BYTES_PER_DIRECTORY - RestoreDirectories.unfinishedBytes(directory), Long::sum);
        }
        neededBytes.merge(diskOf(logDirs.getFirst()), BYTES_PER_BROKER + otherBytes, Long::sum);
        spread(logs, availableBytes);
        requireSpace();
    }

    private void spread(Map<String, List<Long>> logs, Map<FileStore, Long> availableBytes) {
        Map<Path, Integer> counts = new HashMap<>();
        Comparator<Path> emptiestFirst = Comparator.comparingLong(
                        (Path directory) -> neededBytes.getOrDefault(diskOf(directory), 0L)
                                - availableBytes.getOrDefault(diskOf(directory), 0L))
                .thenComparing(directory -> counts.getOrDefault(directory, 0));
        logs.entrySet().stream()
                .map(log -> Map.entry(log.getKey(), occupiedBy(log.getValue())))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .forEachOrdered(log -> {
                    Path home = logDirs.stream().min(emptiestFirst).orElseThrow();
                    homes.put(log.getKey(), home);
                    counts.merge(home, 1, Integer::sum);
                    neededBytes.merge(diskOf(home), log.getValue(), Long::sum);
                });
    }

    private static long occupiedBy(List<Long> segmentBytes) {
        return BYTES_PER_LOG
                + segmentBytes.stream()
                        .mapToLong(size -> inBlocks(size) + size / RECORD_BYTES_PER_INDEX_BYTE + 2 * BLOCK_BYTES)
                        .sum();
    }

    /** Measures the disks again, as after a prompt. Call before the restore removes what an unfinished one has left. */
    public void requireSpace() throws IOException {
        for (Path directory : logDirs) {
            spaceOf(directory).require(neededBytes.getOrDefault(diskOf(directory), 0L));
        }
    }

    public List<Path> logDirs() {
        return logDirs;
    }

    /** Returns the log directory of a log, or the first one for any other file. */
    public Path homeOf(String name) {
        return homes.getOrDefault(name, logDirs.getFirst());
    }

    public FreeSpace spaceOf(Path logDir) {
        return Objects.requireNonNull(spaces.get(logDir));
    }

    private FileStore diskOf(Path logDir) {
        return spaceOf(logDir).disk();
    }
}
