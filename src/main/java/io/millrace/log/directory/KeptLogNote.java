package io.millrace.log.directory;

import io.millrace.common.KeptLog;
import io.millrace.common.PartitionId;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in a kept log that replaces its entries in the checkpoints, which are by topic name. It stays in a restored log until the
 * checkpoints have the log again. Stateless.
 */
final class KeptLogNote {
    private static final Logger LOG = LoggerFactory.getLogger(KeptLogNote.class);
    private static final String FILE = "millrace.deleted";

    private KeptLogNote() {}

    static void write(Path directory, KeptLog log) throws IOException {
        CheckpointFile.writeLines(
                directory.resolve(FILE),
                Stream.of(
                                log.startOffset(),
                                log.endOffset(),
                                log.highWatermark(),
                                log.lastEpoch(),
                                log.sizeBytes(),
                                log.openTransactionOffset(),
                                log.intact())
                        .map(String::valueOf)
                        .toList(),
                // Losing the note of an empty log costs only a warning, and topics may have thousands of them.
                log.endOffset() == 0 ? FileReplacement.Durability.LATER : FileReplacement.Durability.FULL);
    }

    /** Returns empty if the note is missing or invalid. */
    static Optional<KeptLog> read(Path directory, PartitionId partition) {
        try {
            List<String> lines = CheckpointFile.readLines(directory.resolve(FILE));
            if (lines.size() >= 7) {
                return Optional.of(new KeptLog(
                        partition,
                        Long.parseLong(lines.get(0)),
                        Long.parseLong(lines.get(1)),
                        Long.parseLong(lines.get(2)),
                        Integer.parseInt(lines.get(3)),
                        Long.parseLong(lines.get(4)),
                        Long.parseLong(lines.get(5)),
                        Boolean.parseBoolean(lines.get(6))));
            }
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn("Cannot read {}: {}", directory.resolve(FILE), unreadable.toString());
        }
        return Optional.empty();
    }

    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    static void delete(Path directory) throws IOException {
        RecordDestruction.delete(directory.resolve(FILE), DestructionReason.NO_RECORDS);
    }
}
