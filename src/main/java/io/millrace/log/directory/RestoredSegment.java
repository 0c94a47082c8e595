package io.millrace.log.directory;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A segment of a log that no broker has opened yet. It keeps no file open, because a restore writes thousands at once.
 * Confined to one thread.
 */
public final class RestoredSegment {
    private final Path path;

    /** Creates the file of a segment in a partition's directory, or empties it. */
    public RestoredSegment(Path directory, long baseOffset) throws IOException {
        this.path = Files.write(LogFiles.of(directory, baseOffset, LogFiles.RECORDS), new byte[0]);
    }

    /** Appends whole batches. */
    public void add(byte[] batches) throws IOException {
        Files.write(path, batches, StandardOpenOption.APPEND);
    }

    public Path path() {
        return path;
    }

    public long sizeBytes() throws IOException {
        return Files.size(path);
    }

    /** Fsyncs the file and its directory entry. */
    public void flush() throws IOException {
        FileReplacement.fsync(path);
        FileReplacement.fsync(FileReplacement.directoryOf(path));
    }
}
