package io.millrace.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces small files atomically: a reader sees the old or the new content, never a mixture, even after a power
 * failure. The content is fsynced before the rename, and the rename is fsynced before the call returns. A caller that
 * chooses weaker durability should document why.
 */
public final class FileReplacement {
    private static final String TEMP_SUFFIX = ".tmp";
    private static final Set<StandardOpenOption> OPTIONS =
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    /** What has been fsynced when a replacement returns. */
    public enum Durability {
        /**
         * Nothing. A power failure may lose both the old and the new content. Use it for data that can be recovered
         * from elsewhere, or call {@link #fsync} before relying on the file.
         */
        LATER,
        /** The new content only. A power failure may undo the rename and leave the old content. */
        CONTENT,
        /** The content and the rename. */
        FULL
    }

    private FileReplacement() {}

    /**
     * Writes {@code content} to a file, replacing any existing content.
     *
     * @param attributes attributes set when the file is created, such as its permissions
     */
    public static void write(Path file, ByteBuffer content, Durability durability, FileAttribute<?>... attributes)
            throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
        Files.deleteIfExists(aside); // Left by an interrupted write, possibly with different attributes.
        try (FileChannel channel = FileChannel.open(aside, OPTIONS, attributes)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            if (durability != Durability.LATER) {
                channel.force(true);
            }
        } catch (IOException failed) {
            Files.deleteIfExists(aside); // Do not leave a partial file on a full disk.
            throw failed;
        }
        if (durability == Durability.FULL) {
            move(aside, file);
        } else {
            PortableFiles.move(aside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Durably renames a file or directory whose content is already fsynced, replacing any file at the target. */
    public static void move(Path from, Path to) throws IOException {
        PortableFiles.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        fsync(directoryOf(to));
    }

    /** Returns the parent directory of a file. */
    public static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), file::toString);
    }

    /** Fsyncs a file's content or a directory's entries. Java cannot fsync a directory on Windows. */
    public static void fsync(Path fileOrDirectory) throws IOException {
        if (PortableFiles.isWindows(fileOrDirectory) && Files.isDirectory(fileOrDirectory)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(fileOrDirectory, PortableFiles.fsyncAccess(fileOrDirectory))) {
            channel.force(true);
        }
    }
}
