package io.millrace.log.directory;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An empty file which records that a directory's write-ahead log was corrupt, incomplete or missing, so that any of its logs may lack acknowledged
 * records. It outlives restarts, because the broker can leave the ISRs only after the operator has removed the corrupt files. Stateless.
 */
final class WalLossMarker {
    private static final String FILE = "millrace.wal-lost";

    private WalLossMarker() {}

    static void create(Path directory) throws IOException {
        Files.write(directory.resolve(FILE), new byte[0]);
        FileReplacement.fsync(directory);
    }

    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE));
        FileReplacement.fsync(directory);
    }
}
