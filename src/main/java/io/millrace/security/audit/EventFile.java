package io.millrace.security.audit;

import io.millrace.common.file.Directories;
import io.millrace.security.keys.PrivateFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes events, one per line, to a file that only its owner can read. A full file is rotated to {@code FILE.1}, the
 * previous one to {@code FILE.2}, and so on up to the retention count.
 *
 * <p>Used by one thread at a time. Invariant: the file ends with a complete line, even after a full disk or a crash.
 */
public final class EventFile {
    private static final Logger log = LoggerFactory.getLogger(EventFile.class);

    /** Far longer than any line. */
    private static final int MAX_TAIL_BYTES = 1 << 16;

    private final Path path;
    private final long maxBytes;
    private final int maxFiles;
    private @Nullable RandomAccessFile file;
    /** Identifies the open file, which may have been moved since it was opened. */
    private @Nullable Object key;

    private long sizeBytes;

    /**
     * Creates a writer without opening the file.
     *
     * @param maxBytes the maximum size of one file
     * @param maxFiles the number of rotated files to keep
     */
    public EventFile(Path path, long maxBytes, int maxFiles) {
        this.path = path;
        this.maxBytes = maxBytes;
        this.maxFiles = maxFiles;
    }

    /**
     * Appends all lines or none.
     *
     * @param force whether to fsync before returning
     */
    public void append(List<byte[]> lines, boolean force) throws IOException {
        int bytes = lines.stream().mapToInt(line -> line.length + 1).sum();
        RandomAccessFile open = open();
        if (sizeBytes > 0 && sizeBytes + bytes > maxBytes) {
            close();
            rotate();
            open = open();
        }
        byte[] text = new byte[bytes];
        int position = 0;
        for (byte[] line : lines) {
            System.arraycopy(line, 0, text, position, line.length);
            position += line.length + 1;
            text[position - 1] = '\n';
        }
        try {
            open.seek(sizeBytes);
            open.write(text);
            if (force) {
                open.getFD().sync();
            }
            sizeBytes += bytes;
        } catch (IOException failure) {
            rollBack(open, failure);
            throw failure;
        }
    }

    /** Rolls back a partial write, as caused by a full disk. All the lines will be retried. */
    private void rollBack(RandomAccessFile open, IOException failure) {
        try {
            open.setLength(sizeBytes);
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
        }
        close();
    }

    private RandomAccessFile open() throws IOException {
        RandomAccessFile known = file;
        if (known != null && Files.exists(path) && fileKey().equals(key)) {
            return known;
        }
        close();
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
            Directories.createWithoutParent(directory);
        }
        PrivateFiles.create(path);
        RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
        file = opened;
        key = fileKey();
        sizeBytes = endOfLastLine(opened);
        if (sizeBytes < opened.length()) {
            opened.setLength(sizeBytes);
        }
        return opened;
    }

    private Object fileKey() throws IOException {
        Object known = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        return known == null ? path : known;
    }

    private static long endOfLastLine(RandomAccessFile file) throws IOException {
        long length = file.length();
        byte[] end = new byte[(int) Math.min(length, MAX_TAIL_BYTES)];
        file.seek(length - end.length);
        file.readFully(end);
        for (int i = end.length; i > 0; i--) {
            if (end[i - 1] == '\n') {
                return length - end.length + i;
            }
        }
        return length - end.length;
    }

    private void rotate() throws IOException {
        for (int number = maxFiles; number > 0; number--) {
            Path older = number == 1 ? path : numbered(number - 1);
            if (Files.exists(older)) {
                Files.move(older, numbered(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path numbered(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    /** Closes the file. The next append reopens it. */
    public void close() {
        RandomAccessFile open = file;
        file = null;
        sizeBytes = 0;
        if (open != null) {
            try {
                open.close();
            } catch (IOException failure) {
                log.warn("Failed to close {}; the events already written to it are not affected", path, failure);
            }
        }
    }
}
