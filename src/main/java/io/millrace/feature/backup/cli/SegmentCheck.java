package io.millrace.feature.backup.cli;

import io.millrace.common.file.FileRanges;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.Verification;
import io.millrace.log.remote.BatchScan;
import io.millrace.log.remote.CorruptChunkException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks the batches of a copied segment. Otherwise corruption on the broker's disk would replace a good copy, and a restore would
 * truncate the log there. Confined to its command.
 */
record SegmentCheck(BackupDirectory backup, SnapshotListing listing, SnapshotListing.File segment) {

    /** Fails with the first corrupt offset and a remedy, unless the copy is valid from the given position on. */
    void requireValid(Path copy, long position) throws IOException {
        AtomicLong offset = new AtomicLong(baseOffset(segment.name()).orElseThrow());
        try {
            new BatchScan()
                    .run(
                            (into, at) -> FileRanges.read(copy, at, into),
                            position,
                            segment.sizeBytes(),
                            segment.name(),
                            (batch, at, bytes) -> offset.set(batch.nextOffset()));
        } catch (CorruptChunkException corrupt) {
            if (position > 0) {
                requireValid(copy, 0); // Only the batch before the corrupt one tells the offset.
            }
            throw new BackupException(
                    "The broker has corrupt records in " + directory() + " at offset " + offset + ": "
                            + corrupt.getMessage() + ". The backup is unchanged. " + remedy(),
                    corrupt);
        }
    }

    private String remedy() throws IOException {
        Optional<Manifest.LogProgress> log = listing.logs().stream()
                .filter(known -> known.name().equals(directory()))
                .findFirst();
        if (log.isEmpty()) {
            return "The topic is deleted. Wait until it expires, or erase it with DELETE /admin/deleted-topics/TOPIC?id=ID."
                    + " The ID is in the directory's name. A purge by name would also erase a new topic with that name.";
        }
        if (hasIntactCopy(log.get())) {
            return "Stop the broker, and replace that file with " + backup.locate(segment.name())
                    + ", which is intact.";
        }
        OptionalLong next = nextBaseOffset();
        return "Until that segment is gone, back up by copying the data directories of the stopped broker. To remove it, "
                + (next.isPresent()
                        ? "delete the partition's records before offset " + next.getAsLong()
                        : "stop the partition's producers, delete all its records")
                + " with kafka-delete-records.sh, and wait for log.retention.check.interval.ms. This also deletes"
                + " valid records, so first consume those that you need.";
    }

    private boolean hasIntactCopy(Manifest.LogProgress log) throws IOException {
        Path file = backup.locate(segment.name());
        Optional<Manifest.Entry> entry = backup
                .manifest()
                .filter(previous ->
                        previous.logs().stream().anyMatch(known -> known.id().equals(log.id())))
                .stream()
                .flatMap(previous -> previous.files().stream())
                .filter(known -> known.name().equals(segment.name()) && known.sizeBytes() == segment.sizeBytes())
                .findFirst();
        return entry.isPresent()
                && Files.exists(file)
                && Files.size(file) == segment.sizeBytes()
                && (int) Verification.checksum(file, 0, segment.sizeBytes()).getValue()
                        == entry.get().crc();
    }

    private OptionalLong nextBaseOffset() {
        long own = baseOffset(segment.name()).orElseThrow();
        return listing.files().stream()
                .filter(file -> file.name().startsWith(directory() + "/"))
                .flatMapToLong(file -> baseOffset(file.name()).stream())
                .filter(base -> base > own)
                .min();
    }

    private String directory() {
        return segment.name().substring(0, segment.name().indexOf('/'));
    }

    private static OptionalLong baseOffset(String name) {
        return BackupDirectory.baseOffset(Path.of(name));
    }
}
