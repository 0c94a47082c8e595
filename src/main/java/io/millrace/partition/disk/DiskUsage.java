package io.millrace.partition.disk;

import java.nio.file.Path;
import java.util.List;

/**
 * One measurement of a file system. Immutable.
 *
 * @param directories the online log directories on it
 * @param ownBytes the size of this broker's logs on it, including those of deleted topics, and of its write-ahead logs
 */
record DiskUsage(List<Path> directories, long totalBytes, long usableBytes, long ownBytes) {
    /** Returns the space that other programs leave to this broker. The broker's own writes and deletions do not change it. */
    long capacityBytes() {
        return ownBytes + usableBytes;
    }

    boolean contains(Path file) {
        return directories.stream().anyMatch(file::startsWith);
    }
}
