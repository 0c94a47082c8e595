package io.millrace.security.keys;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Creates files that are readable only by their owner from the moment of creation. Stateless. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Replaces a file atomically: a full disk or power loss leaves the old content. */
    public static void write(Path file, String text) throws IOException {
        FileReplacement.write(
                file, StandardCharsets.UTF_8.encode(text), FileReplacement.Durability.FULL, OwnerOnly.file(file));
    }

    /** Creates an empty file if it does not exist. */
    public static void create(Path file) throws IOException {
        if (Files.notExists(file)) {
            Files.createFile(file, OwnerOnly.file(file));
            FileReplacement.fsync(FileReplacement.directoryOf(file));
        }
    }

    /** Creates a directory, or deletes the files that an interrupted startup left in it. */
    public static void emptyDirectory(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        Files.createDirectory(directory, OwnerOnly.directory(directory));
    }
}
