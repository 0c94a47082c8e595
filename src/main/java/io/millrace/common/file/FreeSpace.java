package io.millrace.common.file;

import io.millrace.common.text.Amounts;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The space that a command may use on a disk. It leaves what a broker on that disk needs, because a broker that is low on space purges
 * deleted topics and rejects producers. Each call measures the disk again. Thread-safe.
 *
 * @param subject what is being written, and where, as in "the backup in /mnt/backup"
 */
public record FreeSpace(FileStore disk, long reservedBytes, String subject) {
    public static final long BLOCK_BYTES = 4 << 10;

    private static final Logger log = LoggerFactory.getLogger(FreeSpace.class);

    /** The free space that brokers need. A disk is known by its size, because paths differ between containers. */
    @FunctionalInterface
    public interface Reserve {
        Reserve NONE = totalBytes -> 0;

        long bytesOf(long totalBytes);
    }

    /** A write does not fit. The message says how much is missing, and what to do. */
    public static final class ExceededException extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean fitsWithoutReserve;

        private ExceededException(String message, boolean fitsWithoutReserve) {
            super(message);
            this.fitsWithoutReserve = fitsWithoutReserve;
        }

        public boolean fitsWithoutReserve() {
            return fitsWithoutReserve;
        }
    }

    /** Returns the space on the disk of a path, which need not exist yet. */
    public static FreeSpace of(Path path, Reserve reserve, String subject) throws IOException {
        FileStore disk = Files.getFileStore(closestExisting(path));
        return new FreeSpace(disk, reserve.bytesOf(disk.getTotalSpace()), subject);
    }

    /** Returns the path itself if it exists, and otherwise the closest parent that does. */
    public static Path closestExisting(Path path) {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = FileReplacement.directoryOf(existing);
        }
        return existing;
    }

    /** Returns the space that a file takes. */
    public static long inBlocks(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, BLOCK_BYTES) * BLOCK_BYTES;
    }

    /** Returns the space that a file or a directory tree takes, with indexes and snapshots. Files may be deleted meanwhile. */
    public static long occupiedBytes(Path path) throws IOException {
        long[] sumBytes = {0};
        Files.walkFileTree(path, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sumBytes[0] += inBlocks(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failed) {
                if (!(failed instanceof NoSuchFileException)) {
                    log.debug("Cannot read the size of {}", file, failed);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sumBytes[0];
    }

    /** Returns the bytes that may be written, which is negative if the disk is already low. Some network disks report no size. */
    public long availableBytes() throws IOException {
        return disk.getTotalSpace() > 0 ? disk.getUsableSpace() - reservedBytes : Long.MAX_VALUE / 2;
    }

    /** Call before writing the bytes. */
    public void require(long bytes) throws IOException {
        if (bytes > 0 && bytes > availableBytes()) {
            long usableBytes = disk.getUsableSpace();
            throw new ExceededException(
                    "Not enough disk space for " + subject + ": it needs another "
                            + Amounts.bytes(bytes) + ", and " + Amounts.bytes(usableBytes) + " are free"
                            + (reservedBytes > 0
                                    ? ", of which it leaves " + Amounts.bytes(reservedBytes)
                                            + " so that a broker on this disk is not low on space"
                                    : "")
                            + ". Free up space, or choose another disk.",
                    bytes <= usableBytes);
        }
    }
}
