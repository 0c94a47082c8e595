package io.millrace.feature.tiering.runtime;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.metadata.log.MetadataLogOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that keeps a copy of a data directory from deleting objects. The bucket cannot show whether a stopped original will return
 * and need them, so only the operator can rule that out, by deleting the file. Stateless.
 */
public final class CloneMarker {
    private static final String FILE_NAME = "millrace.clone";

    private CloneMarker() {}

    /** Call before the startup records the directory as an original. A {@code millrace backup} has a marker of its own. */
    public static void writeIfCopied(BrokerConfig config) throws IOException {
        Path primary = config.primaryLogDir();
        if (config.remoteStore().isPresent()
                && DirectoryScan.of(primary).usedByMillrace()
                && new MetadataLogOrigin(primary).isCopy()) {
            FileReplacement.write(primary.resolve(FILE_NAME), ByteBuffer.allocate(0), FileReplacement.Durability.FULL);
        }
    }

    /** Returns the alert's message if the directory is marked. */
    static Optional<String> alertMessage(Path primary) {
        Path file = primary.resolve(FILE_NAME);
        return Files.exists(file)
                ? Optional.of(
                        "This broker was started from a copy of a data directory, so it deletes no objects that the"
                                + " original may still need. If the original will never run again, or uses another bucket, delete "
                                + file + " and restart this broker.")
                : Optional.empty();
    }
}
