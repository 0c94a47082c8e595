package io.millrace.audit;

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
 * Events as lines of a file that only its owner may read. A full one becomes {@code FILE.1}, the one before {@code FILE.2}, and so on up to
 * a number that is kept.
 *
 * <p>Confined to one thread at a time. Invariant: the file ends with a whole line, whatever a full disk or a sudden end left there.
 */
public final class EventFile {
    private static final Logger log = LoggerFactory.getLogger(EventFile.class);

    /** No line is longer than this by far. */
    private static final int LONGEST_END = 1 << 16;

    private final Path path;
    private final long maxBytes;
    private final int maxFiles;
    private @Nullable RandomAccessFile file;
    /** Which file was opened: somebody may have moved it away since. */
    private @Nullable Object key;

    private long sizeBytes;

    /**
     * Opens nothing yet.
     *
     * @param maxBytes of one file
     * @param maxFiles kept beside it
     */
    public EventFile(Path path, long maxBytes, int maxFiles) {
        this.path = path;
        this.maxBytes = maxBytes;
        this.maxFiles = maxFiles;
    }

    /**
     * Appends lines, all or none.
     *
     * @param force whether they have to be on the disk when this returns
     */
    public void append(List<byte[]> lines, boolean force) throws IOException {
        int bytes = lines.stream().mapToInt(line -> line.length + 1).sum();
        RandomAccessFile open = open();
        if (sizeBytes > 0 && sizeBytes + bytes > maxBytes) {
            close();
            makeWay();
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
            takeBack(open, failure);
            throw failure;
        }
    }

    /** A full disk may have taken a part of the lines, which will all come again. */
    private void takeBack(RandomAccessFile open, IOException failure) {
        try {
            open.setLength(sizeBytes);
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
        }
        close();
    }

    private RandomAccessFile open() throws IOException {
        RandomAccessFile known = file;
        if (known != null && Files.exists(path) && identity().equals(key)) {
            return known;
        }
        close();
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            makeDirectory(directory);
        }
        PrivateFiles.create(path);
        RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
        file = opened;
        key = identity();
        sizeBytes = endOfLastLine(opened);
        if (sizeBytes < opened.length()) {
            opened.setLength(sizeBytes);
        }
        return opened;
    }

    /** Only the last one: where more is missing, a disk is probably not there. */
    private static void makeDirectory(Path directory) throws IOException {
        Path above = directory.getParent();
        if (above != null && !Files.isDirectory(above)) {
            throw new IOException("directory " + above + " does not exist");
        }
        Files.createDirectory(directory);
    }

    private Object identity() throws IOException {
        Object known = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        return known == null ? path : known;
    }

    private static long endOfLastLine(RandomAccessFile file) throws IOException {
        long length = file.length();
        byte[] end = new byte[(int) Math.min(length, LONGEST_END)];
        file.seek(length - end.length);
        file.readFully(end);
        for (int i = end.length; i > 0; i--) {
            if (end[i - 1] == '\n') {
                return length - end.length + i;
            }
        }
        return length - end.length;
    }

    private void makeWay() throws IOException {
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

    /** Closes the file, which the next lines open again. */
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
