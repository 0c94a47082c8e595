package io.millrace.common.file;

import io.millrace.common.file.FileReplacement.Durability;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When a recurring task last completed. It is kept in a file, so that it survives a restart. Any thread may read; one thread at a time may write. */
public final class LastCompletion {
    private static final Logger log = LoggerFactory.getLogger(LastCompletion.class);

    private final Path file;
    private volatile long completedMs;

    public LastCompletion(Path file) {
        this.file = file;
        try {
            completedMs =
                    Files.exists(file) ? Instant.parse(Files.readString(file)).toEpochMilli() : 0;
        } catch (IOException | DateTimeParseException unreadable) {
            log.warn("Ignoring the time in {}: {}", file, unreadable.toString());
        }
    }

    /** Returns the content of the file for a time. */
    public static ByteBuffer encode(long timeMs) {
        return StandardCharsets.UTF_8.encode(Instant.ofEpochMilli(timeMs).toString());
    }

    /** Returns the time in ms since the epoch, or 0 if the task is not known to have completed. */
    public long completedMs() {
        return completedMs;
    }

    public void onCompleted(long timeMs) {
        try {
            FileReplacement.write(file, encode(timeMs), Durability.FULL);
        } catch (IOException failed) {
            log.warn("Failed to save the time in {}: {}", file, failed.toString());
        }
        completedMs = timeMs;
    }
}
