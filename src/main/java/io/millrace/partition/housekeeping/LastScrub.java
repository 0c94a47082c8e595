package io.millrace.partition.housekeeping;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FileReplacement.Durability;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the corruption scan last completed. It is kept in a file, because a broker that restarts often may never complete one.
 * Any thread may read; one thread at a time may write.
 */
final class LastScrub {
    static final String FILE = "millrace-corruption-scan";

    private static final Logger log = LoggerFactory.getLogger(LastScrub.class);

    private final Path file;
    private volatile long completedMs;

    LastScrub(Path logDirectory) {
        this.file = logDirectory.resolve(FILE);
        try {
            completedMs =
                    Files.exists(file) ? Instant.parse(Files.readString(file)).toEpochMilli() : 0;
        } catch (IOException | DateTimeParseException unreadable) {
            // The file is not fsynced, so a power failure can cause this.
            log.info("The time of the last corruption scan is unknown: {}", unreadable.toString());
        }
    }

    /** Returns the time in ms since the epoch, or 0 if no scan is known to have completed. */
    long completedMs() {
        return completedMs;
    }

    void onCompleted(long nowMs) {
        try {
            FileReplacement.write(
                    file,
                    StandardCharsets.UTF_8.encode(Instant.ofEpochMilli(nowMs).toString()),
                    Durability.LATER);
        } catch (IOException failed) {
            log.warn("Failed to save the time of the corruption scan to {}: {}", file, failed.toString());
        }
        completedMs = nowMs;
    }
}
