package io.millrace.security.keys;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Creates files that are readable only by their owner from the moment of creation. Stateless. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Replaces a file atomically: a full disk or power loss leaves the old content. */
    public static void write(Path file, String text) throws IOException {
        FileReplacement.write(
                file, StandardCharsets.UTF_8.encode(text), FileReplacement.Durability.FULL, only(file, "rw-------"));
    }

    /** Creates an empty file if it does not exist. */
    public static void create(Path file) throws IOException {
        if (Files.notExists(file)) {
            Files.createFile(file, only(file, "rw-------"));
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
        Files.createDirectory(directory, only(directory, "rwx------"));
    }

    private static FileAttribute<?>[] only(Path path, String permissions) {
        boolean posix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        return (posix
                        ? List.of(PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)))
                        : List.<FileAttribute<?>>of())
                .toArray(FileAttribute<?>[]::new);
    }
}
