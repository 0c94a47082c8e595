package io.millrace.cli.start;

import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes a directory and exits this process when standard input closes. Used for test brokers, whose input closes when
 * the test closes it or the test process dies for any reason. Thread-safe because it has no state.
 */
final class ParentProcessWatcher {
    private static final int ATTEMPTS = 5;

    private ParentProcessWatcher() {}

    static void attach(InputStream input, Path directory) {
        Thread thread = new Thread(() -> awaitEofAndExit(input, directory), "leash");
        thread.setDaemon(true);
        thread.start();
    }

    private static void awaitEofAndExit(InputStream input, Path directory) {
        try {
            input.transferTo(OutputStream.nullOutputStream());
        } catch (IOException broken) {
            // Treat as end of input.
        }
        for (int attempt = 0; attempt < ATTEMPTS && Files.exists(directory); attempt++) {
            remove(directory);
        }
        Runtime.getRuntime().halt(ExitCode.OK); // The data is gone, so a clean shutdown is pointless.
    }

    /** Deletes as much as possible. The broker keeps writing meanwhile, and the parent process cleans up the rest. */
    private static void remove(Path directory) {
        try (Stream<Path> found = Files.walk(directory)) {
            List<Path> deepestFirst = found.sorted(Comparator.reverseOrder()).toList();
            for (Path path : deepestFirst) {
                Files.deleteIfExists(path);
            }
        } catch (IOException | UncheckedIOException changed) {
            // The next attempt handles files that appeared or vanished.
        }
    }
}
