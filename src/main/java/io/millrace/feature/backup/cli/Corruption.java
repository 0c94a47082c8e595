package io.millrace.feature.backup.cli;

import io.millrace.common.file.FileRanges;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.SegmentRepair;
import io.millrace.log.backup.Verification;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.remote.BatchScan;
import io.millrace.log.remote.CorruptChunkException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the valid batches of the corrupt segments of one snapshot. Confined to its command. */
final class Corruption {
    /** No file of a broker has this version, so the next backup compares the segment again. */
    private static final String REPAIRED = "repaired";

    private final BackupDirectory backup;
    private final Optional<Manifest> previous;
    private final SnapshotListing listing;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> logsWithGaps = new TreeSet<>();
    private final List<String> omissions = new ArrayList<>();

    /** A corrupt segment on a broker. */
    record Finding(String log, int broker, long offset, String remedy) {
        String describe() {
            return "Broker " + broker + " has corrupt records in " + log + " at offset " + offset + ".";
        }
    }

    Corruption(BackupDirectory backup, Optional<Manifest> previous, SnapshotListing listing) {
        this.backup = backup;
        this.previous = previous;
        this.listing = listing;
    }

    List<Finding> findings() {
        return findings;
    }

    /** Returns a sentence for each range of offsets that the backup lacks. */
    List<String> omissions() {
        return omissions;
    }

    /** Returns the offset after the last batch that precedes a corrupt one. */
    private static long corruptOffset(SnapshotListing.File segment, Path copy, long baseOffset) throws IOException {
        AtomicLong offset = new AtomicLong(baseOffset);
        try {
            new BatchScan()
                    .run(
                            (into, at) -> FileRanges.read(copy, at, into),
                            0,
                            segment.sizeBytes(),
                            segment.name(),
                            (batch, at, bytes) -> offset.set(batch.nextOffset()));
        } catch (CorruptChunkException corrupt) {
            return offset.get();
        }
        throw new BackupException("The new bytes of " + copy
                + " do not begin with a batch. Delete that file, and run the command again.");
    }

    /** Stages a replacement for the copy of a segment that has a corrupt batch, and returns its entry. */
    Manifest.Entry repair(SnapshotListing.File segment, Path copy) throws IOException {
        long baseOffset = baseOffset(segment.name()).orElseThrow();
        long corruptOffset = corruptOffset(segment, copy, baseOffset);
        String name = segment.name().substring(0, segment.name().indexOf('/'));
        Optional<Manifest.LogProgress> log = listing.logs().stream()
                .filter(known -> known.name().equals(name))
                .findFirst();
        OptionalLong next = nextBaseOffset(name, baseOffset);
        long endOffset = next.orElse(log.map(Manifest.LogProgress::endOffset).orElse(Long.MAX_VALUE));
        backup.space().require(segment.sizeBytes());
        Path draft = backup.stage(segment.name() + "." + REPAIRED);
        List<SegmentRepair.Gap> gaps = SegmentRepair.run(
                new SegmentRepair.Batches(copy, segment.sizeBytes()),
                previousCopy(segment.name(), log),
                baseOffset,
                endOffset,
                draft);
        Path file = backup.stageAs(segment.name(), draft);
        for (SegmentRepair.Gap gap : gaps) {
            logsWithGaps.add(name);
            omissions.add("The backup lacks the corrupt records of " + name + " from offset " + gap.fromOffset()
                    + (gap.toOffsetExclusive() == Long.MAX_VALUE ? "" : " to " + (gap.toOffsetExclusive() - 1)) + ".");
        }
        findings.add(new Finding(
                name, segment.broker(), corruptOffset, remedy(segment, log.isPresent(), gaps.isEmpty(), next)));
        return entryOf(segment.name(), file);
    }

    private Optional<SegmentRepair.Batches> previousCopy(String name, Optional<Manifest.LogProgress> log)
            throws IOException {
        Path file = backup.locate(name);
        // The directory of a deleted topic's log has the topic ID in its name.
        return previous
                .filter(manifest -> log.isEmpty()
                        || manifest.logs().stream()
                                .anyMatch(known -> known.id().equals(log.get().id())))
                .stream()
                .flatMap(manifest -> manifest.files().stream())
                .filter(entry -> entry.name().equals(name) && Files.exists(file))
                .map(entry -> new SegmentRepair.Batches(
                        file, Math.min(entry.sizeBytes(), file.toFile().length())))
                .findFirst();
    }

    private String remedy(SnapshotListing.File segment, boolean isLive, boolean isComplete, OptionalLong next)
            throws IOException {
        if (!isLive) {
            return "The topic is deleted. Wait until it expires, or erase it with DELETE /admin/deleted-topics/TOPIC?id=ID."
                    + " The ID is in the directory's name. A purge by name would also erase a new topic with that name.";
        }
        if (isComplete) {
            return "Stop the broker, and replace that file with " + backup.locate(segment.name()) + ", which is intact"
                    + (next.isPresent() ? "." : ". Repeat the backup first if the partition has had later writes.");
        }
        return "To remove the segment, "
                + (next.isPresent()
                        ? "delete the partition's records before offset " + next.getAsLong()
                        : "stop the partition's producers, delete all its records")
                + " with kafka-delete-records.sh, and wait for log.retention.check.interval.ms. This also deletes"
                + " valid records, so first consume those that you need.";
    }

    /** Stages the files that let a broker accept the gaps, and that tell a restore about them. */
    List<Manifest.Entry> addedFiles() throws IOException {
        List<Manifest.Entry> entries = new ArrayList<>();
        for (String log : logsWithGaps) {
            String marker = log + "/" + OffsetGapMarker.FILE_NAME;
            if (listing.files().stream().noneMatch(file -> file.name().equals(marker))) {
                entries.add(entryOf(marker, backup.stage(marker)));
            }
        }
        if (!omissions.isEmpty()) {
            Path file = Files.write(
                    backup.stage(BackupDirectory.DAMAGE_FILE),
                    omissions,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.SYNC);
            entries.add(entryOf(BackupDirectory.DAMAGE_FILE, file));
        }
        return entries;
    }

    private static Manifest.Entry entryOf(String name, Path file) throws IOException {
        long sizeBytes = Files.size(file);
        return new Manifest.Entry(
                name, sizeBytes, (int) Verification.checksum(file, 0, sizeBytes).getValue(), REPAIRED);
    }

    private OptionalLong nextBaseOffset(String log, long baseOffset) {
        return listing.files().stream()
                .filter(file -> file.name().startsWith(log + "/"))
                .flatMapToLong(file -> baseOffset(file.name()).stream())
                .filter(base -> base > baseOffset)
                .min();
    }

    private static OptionalLong baseOffset(String name) {
        return BackupDirectory.baseOffset(Path.of(name));
    }
}
