package io.millrace.partition.disk;

import io.millrace.common.Clock;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.LogManager.LogDirState;
import io.millrace.log.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the file systems of the log directories. Blocks on disk I/O. Thread-safe because its caches are concurrent maps. */
final class DiskMeter {
    private static final Logger log = LoggerFactory.getLogger(DiskMeter.class);

    /** Adding up the logs visits every partition, so a sum is reused for this long while the free space changes by less than 1%. */
    private static final long MAX_COUNT_AGE_MS = 30_000;

    private final LogManager logs;
    private final Clock clock;
    private final Map<Path, Object> fileSystems = new ConcurrentHashMap<>();
    private final Map<List<Path>, Count> counts = new ConcurrentHashMap<>();

    private record Count(DiskUsage disk, long atMs) {}

    DiskMeter(LogManager logs, Clock clock) {
        this.logs = logs;
        this.clock = clock;
    }

    /** Groups the online directories by file system, so that a shortage on it is covered once. */
    List<DiskUsage> disksOf(List<LogDirState> directories) {
        Map<Object, List<LogDirState>> groups = new LinkedHashMap<>();
        for (LogDirState directory : directories) {
            if (directory.offlineReason().isEmpty() && directory.totalBytes() > 0) {
                groups.computeIfAbsent(
                                fileSystems.computeIfAbsent(directory.path(), DiskMeter::fileSystemOf),
                                first -> new ArrayList<>())
                        .add(directory);
            }
        }
        return groups.values().stream().map(this::usageOf).toList();
    }

    private DiskUsage usageOf(List<LogDirState> group) {
        List<Path> paths = group.stream().map(LogDirState::path).toList();
        long totalBytes = group.get(0).totalBytes();
        long usableBytes = group.get(0).usableBytes();
        Count last = counts.get(paths);
        if (last != null
                && clock.monotonicMs() - last.atMs() < MAX_COUNT_AGE_MS
                && Math.abs(usableBytes - last.disk().usableBytes()) <= usableBytes / 100) {
            return new DiskUsage(paths, totalBytes, usableBytes, last.disk().ownBytes());
        }
        DiskUsage disk = new DiskUsage(paths, totalBytes, usableBytes, ownBytes(paths));
        counts.put(paths, new Count(disk, clock.monotonicMs()));
        return disk;
    }

    /** Measures a disk again, without the cache. Fails if one of its directories has gone offline, which reads as no free space. */
    DiskUsage remeasure(DiskUsage disk) throws IOException {
        counts.remove(disk.directories());
        return disksOf(logs.directories()).stream()
                .filter(now -> now.directories().equals(disk.directories()))
                .findAny()
                .orElseThrow(() -> new IOException("one of " + disk.directories() + " is offline"));
    }

    private long ownBytes(List<Path> directories) {
        return walBytes(directories)
                + logs.logs().stream()
                        .filter(one -> directories.contains(one.directory().getParent()))
                        .mapToLong(PartitionLog::sizeBytes)
                        .sum()
                + logs.disposal().kept().all().stream()
                        .filter(kept -> directories.contains(kept.directory().getParent()))
                        .mapToLong(kept -> kept.log().sizeBytes())
                        .sum();
    }

    long walBytes(List<Path> directories) {
        return logs.writeAheadLogs().stream()
                .filter(wal -> directories.contains(wal.directory()))
                .mapToLong(WriteAheadLog::sizeBytes)
                .sum();
    }

    private static Object fileSystemOf(Path directory) {
        try {
            return Files.getFileStore(directory);
        } catch (IOException unknown) {
            log.debug("Cannot identify the file system of {}, so it counts as a disk of its own", directory, unknown);
            return directory;
        }
    }
}
