package io.millrace.common.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * File operations that differ on Windows, which cannot replace an open file or rename a directory that contains one.
 * Stateless; blocking.
 */
public final class PortableFiles {
    private static final int MOVE_ATTEMPTS = 100;
    private static final long MOVE_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Closes the files that would prevent a rename. */
    public interface Closer {
        void close() throws IOException;
    }

    private PortableFiles() {}

    /** Returns whether a path is on a Windows file system. Does not access the disk. */
    public static boolean isWindows(Path path) {
        Set<String> views = path.getFileSystem().supportedFileAttributeViews();
        return !views.contains("posix") && views.contains("dos");
    }

    /** Returns how to open a file for an fsync. On Windows, the fsync of a read-only channel does nothing. */
    public static OpenOption fsyncAccess(Path file) {
        return isWindows(file) ? StandardOpenOption.WRITE : StandardOpenOption.READ;
    }

    /** As {@link Files#move}. On Windows, retries for about a second while a reader or a virus scanner has a file open. */
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        move(from, to, () -> {}, options);
    }

    /** As {@link #move(Path, Path, CopyOption...)}, with an action that runs before each retry. */
    public static void move(Path from, Path to, Closer beforeRetry, CopyOption... options) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(from, to, options);
                return;
            } catch (FileSystemException failed) {
                if (attempt == MOVE_ATTEMPTS || !mayBeInUse(from, failed)) {
                    throw failed;
                }
            }
            if (attempt > 1) {
                LockSupport.parkNanos(MOVE_BACKOFF_NANOS);
            }
            beforeRetry.close();
        }
    }

    /** Returns whether an open file can be the cause of a failure. The JDK has no subclass for a sharing violation. */
    public static boolean mayBeInUse(Path path, FileSystemException failure) {
        if (isWindows(path)) {
            return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
        }
        // WSL on a Windows drive. Elsewhere, the permissions of the parent explain a denied rename.
        return failure instanceof AccessDeniedException
                && Files.isDirectory(path)
                && Files.isWritable(FileReplacement.directoryOf(path));
    }
}
