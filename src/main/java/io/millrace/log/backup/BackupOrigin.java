package io.millrace.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * Tells the directory that {@code millrace backup} has written from a copy of it. Its path or its inode number is enough, because a disk can
 * be mounted elsewhere, and some file systems do not keep inode numbers. Stateless.
 */
public final class BackupOrigin {
    private BackupOrigin() {}

    public static void record(Path root) throws IOException {
        FileReplacement.write(
                fileOf(root), UTF_8.encode(String.join("\n", identityOf(root))), FileReplacement.Durability.FULL);
    }

    static boolean isOriginal(Path root) throws IOException {
        return Files.exists(fileOf(root))
                && !Collections.disjoint(
                        new String(Files.readAllBytes(fileOf(root)), UTF_8)
                                .lines()
                                .toList(),
                        identityOf(root));
    }

    private static Path fileOf(Path root) {
        return root.resolve(BackupDirectory.STATE).resolve("origin");
    }

    private static List<String> identityOf(Path root) throws IOException {
        String path = "path=" + root.toRealPath();
        return root.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? List.of(path, "inode=" + Files.getAttribute(root.resolve(BackupDirectory.STATE), "unix:ino"))
                : List.of(path);
    }
}
