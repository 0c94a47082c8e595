package io.millrace.security.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** A snapshot of a file's attributes. A different value means that the file may have changed. Immutable. */
public record FileStamp(String text) {
    /** Reads a file's attributes. An empty location means no file. */
    public static FileStamp of(String location) {
        if (location.isEmpty()) {
            return new FileStamp("");
        }
        try {
            BasicFileAttributes file = Files.readAttributes(Path.of(location), BasicFileAttributes.class);
            return new FileStamp(file.lastModifiedTime() + " " + file.size() + " " + file.fileKey());
        } catch (IOException missing) {
            return new FileStamp(missing.getClass().getName());
        }
    }
}
