package io.millrace.security.tls;

import io.millrace.security.keys.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** A snapshot of a file's attributes. A different value means that the file may have changed. Immutable. */
public record FileStamp(String text) {
    /** Reads a file's attributes. An empty location means no file, and a directory means its key files. */
    public static FileStamp of(String location) {
        if (location.isEmpty()) {
            return new FileStamp("");
        }
        Path path = Path.of(location);
        return new FileStamp(
                Files.isDirectory(path)
                        ? attributes(path.resolve(KeySource.CERTIFICATE_FILE)) + ", "
                                + attributes(path.resolve(KeySource.KEY_FILE))
                        : attributes(path));
    }

    private static String attributes(Path path) {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.lastModifiedTime() + " " + file.size() + " " + file.fileKey();
        } catch (IOException missing) {
            return missing.getClass().getName();
        }
    }
}
