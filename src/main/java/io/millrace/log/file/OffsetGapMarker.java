package io.millrace.log.file;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records whether offset gaps are legitimate in a log, because it is or was compacted, or was replicated from a
 * compacted log. The flag is an empty file in the log's directory, which Kafka ignores. Without it, a gap is
 * corruption. Owned by the partition's context, and before that by the loading worker.
 */
public final class OffsetGapMarker {
    public static final String FILE_NAME = "millrace.gaps";

    private final Path directory;
    private boolean gapsAllowed;

    public OffsetGapMarker(Path directory) {
        this.directory = directory;
        this.gapsAllowed = Files.exists(directory.resolve(FILE_NAME));
    }

    public boolean gapsAllowed() {
        return gapsAllowed;
    }

    /** Durably sets the flag. Must be called before a gap is created. */
    public void allowGaps() throws IOException {
        if (!gapsAllowed) {
            Path file = directory.resolve(FILE_NAME);
            Files.write(file, new byte[0]);
            FileReplacement.fsync(directory);
            gapsAllowed = true;
        }
    }
}
