package io.millrace.log.backup;

import io.millrace.common.Clock;
import io.millrace.common.file.FileRanges;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.FileErrorMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The result of comparing the files of a backup with its manifest. Immutable.
 *
 * @param defects a clause for each file that differs
 * @param corruptFiles the files of the manifest that have a defect
 */
public record Verification(Manifest manifest, List<String> defects, Set<String> corruptFiles) {
    private static final int BUFFER_BYTES = 256 << 10;

    /** Reads the files whose names match. */
    public static Verification of(BackupDirectory backup, Predicate<String> names, Clock clock, Consumer<String> report)
            throws IOException {
        Manifest manifest = backup.requireManifest();
        Progress progress = new Progress("Verified", manifest.sizeBytes(), clock, report);
        List<String> defects = new ArrayList<>();
        Set<String> corruptFiles = new HashSet<>();
        for (Manifest.Entry entry : manifest.files()) {
            if (names.test(entry.name())) {
                defect(backup.locate(entry.name()), entry, backup.mayHaveAppends())
                        .ifPresent(defect -> {
                            defects.add(entry.name() + " " + defect);
                            corruptFiles.add(entry.name());
                        });
            }
            progress.add(entry.sizeBytes());
        }
        backup.unlistedFiles(manifest).forEach(name -> defects.add(name + " is not part of the backup"));
        return new Verification(manifest, defects, corruptFiles);
    }

    /** Describes how a file differs from its entry. */
    private static Optional<String> defect(Path file, Manifest.Entry entry, boolean mayBeLonger) {
        if (Files.notExists(file)) {
            return Optional.of("is missing");
        }
        try {
            long sizeBytes = Files.size(file);
            if (sizeBytes < entry.sizeBytes() || (sizeBytes > entry.sizeBytes() && !mayBeLonger)) {
                return Optional.of(
                        "has " + Amounts.count(sizeBytes, "byte") + " instead of " + Amounts.count(entry.sizeBytes()));
            }
            return (int) checksum(file, 0, entry.sizeBytes()).getValue() == entry.crc()
                    ? Optional.empty()
                    : Optional.of("does not match its checksum");
        } catch (IOException unreadable) {
            return Optional.of("cannot be read: " + FileErrorMessages.describe(unreadable));
        }
    }

    /** Returns the checksum of a range, which the caller can continue. */
    public static CRC32C checksum(Path file, long position, long length) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(length, BUFFER_BYTES));
        for (long done = 0; done < length; done += buffer.limit()) {
            FileRanges.read(
                    file, position + done, buffer.clear().limit((int) Math.min(buffer.capacity(), length - done)));
            crc.update(buffer.flip());
        }
        return crc;
    }
}
