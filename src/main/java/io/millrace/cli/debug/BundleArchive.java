package io.millrace.cli.debug;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A ZIP file that only its owner can read. It is built in memory, so that its size is known before it is written. It gets its name when it
 * is complete, and never replaces another file. Confined to its command.
 */
final class BundleArchive implements Closeable {
    private final Path target;
    private final Path partial;
    private final String root;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final ZipOutputStream zip = new ZipOutputStream(bytes);
    private final List<FreeSpace.Reserve> reserves = new ArrayList<>();

    /** Creates the archive; all entries go into the directory {@code root}. */
    BundleArchive(Path target, String root) throws IOException {
        requireAbsent(target);
        this.target = target;
        this.root = root;
        Path directory = target.toAbsolutePath().resolveSibling("");
        try {
            this.partial = Files.createTempFile(directory, ".millrace-debug-", ".partial");
        } catch (NoSuchFileException absent) {
            throw CommandFailure.failed("The directory " + directory + " does not exist. Check --output.", absent);
        }
        partial.toFile().deleteOnExit(); // For Ctrl-C.
    }

    private static void requireAbsent(Path file) {
        if (Files.exists(file)) {
            throw CommandFailure.failed(file + " already exists. Choose another file with --output.");
        }
    }

    /** Adds the needs of a broker that may use the target's disk. */
    void leaveFree(FreeSpace.Reserve reserve) {
        reserves.add(reserve);
    }

    void add(String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(root + "/" + name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }

    void add(String name, InputStream content) throws IOException {
        zip.putNextEntry(new ZipEntry(root + "/" + name));
        content.transferTo(zip);
    }

    /** Completes the archive and returns its size in bytes. */
    long finish() throws IOException {
        zip.close();
        FreeSpace.Reserve largest = totalBytes -> reserves.stream()
                .mapToLong(reserve -> reserve.bytesOf(totalBytes))
                .max()
                .orElse(0);
        FreeSpace.of(partial, largest, "the debug bundle " + target).require(FreeSpace.inBlocks(bytes.size()));
        try (OutputStream out = Files.newOutputStream(partial)) {
            bytes.writeTo(out);
        }
        FileReplacement.fsync(partial);
        requireAbsent(target);
        FileReplacement.move(partial, target);
        return Files.size(target);
    }

    @Override
    public void close() throws IOException {
        try {
            zip.close();
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
