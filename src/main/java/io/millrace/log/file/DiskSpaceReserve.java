package io.millrace.log.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves disk space in a log directory with a few zero-filled files. On a full disk, one is deleted to allow a write
 * that frees space, such as the log start offset checkpoint after records were deleted.
 *
 * <p>Stateless: the files on disk are the only state.
 */
public final class DiskSpaceReserve {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceReserve.class);
    private static final String RESERVE_FILE_NAME = "millrace-spare.";

    /** More than one, because another writer may take the freed space first. */
    private static final int RESERVE_FILES = 4;

    private static final int RESERVE_BYTES = 256 << 10;

    private static final long AMPLE_BYTES = 4L * RESERVE_FILES * RESERVE_BYTES;

    /** A disk is low on space if both less than this and less than 10% is free. */
    private static final long LOW_SPACE_BYTES = 4L << 30;

    private DiskSpaceReserve() {}

    /** A write that can be retried after a failure. */
    public interface RetryableWrite {
        void run() throws IOException;
    }

    /** Returns whether a disk may lack the space to recover logs, which happens before disk space has an owner. */
    public static boolean isLowOnSpace(Path directory) {
        File place = directory.toFile();
        long usableBytes = place.getUsableSpace();
        return usableBytes < LOW_SPACE_BYTES && usableBytes < place.getTotalSpace() / 10;
    }

    /** Runs a write. If it fails and a reserve file exists, deletes that file and retries. */
    public static void runWithReserve(Path logDirectory, RetryableWrite writing) throws IOException {
        try {
            writing.run();
        } catch (IOException full) {
            if (!releaseReserveFile(logDirectory)) {
                throw full;
            }
            LOG.info("Log directory {} is full. Deleted a reserve file and retrying the write", logDirectory);
            writing.run();
        }
    }

    /**
     * Releases the whole reserve if the disk is full. Crash recovery writes small files for each log, and there are no
     * other writers yet.
     */
    public static void releaseAllIfFull(Path logDirectory) throws IOException {
        if (logDirectory.toFile().getUsableSpace() < RESERVE_FILES * (long) RESERVE_BYTES) {
            while (releaseReserveFile(logDirectory)) {
                LOG.info("Log directory {} is full. Deleted a reserve file to free space for startup", logDirectory);
            }
        }
    }

    private static boolean releaseReserveFile(Path logDirectory) throws IOException {
        for (int number = 0; number < RESERVE_FILES; number++) {
            Path file = reserveFile(logDirectory, number);
            if (!Files.isDirectory(file) && Files.deleteIfExists(file)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Recreates missing reserve files, unless the remaining space is needed, as it is by every log after a startup on a
     * full disk.
     */
    public static void replenish(Path logDirectory) throws IOException {
        if (logDirectory.toFile().getUsableSpace() < AMPLE_BYTES) {
            return;
        }
        for (int number = 0; number < RESERVE_FILES; number++) {
            Path file = reserveFile(logDirectory, number);
            if (Files.isDirectory(file) || (Files.exists(file) && Files.size(file) == RESERVE_BYTES)) {
                continue;
            }
            try {
                Files.write(
                        file,
                        new byte[RESERVE_BYTES],
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
            } catch (IOException full) {
                LOG.debug("Log directory {} has only {} reserve files", logDirectory, number, full);
                Files.deleteIfExists(file);
                return;
            }
        }
    }

    private static Path reserveFile(Path logDirectory, int number) {
        return logDirectory.resolve(RESERVE_FILE_NAME + number);
    }
}
