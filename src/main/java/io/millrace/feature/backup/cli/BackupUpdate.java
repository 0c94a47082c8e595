package io.millrace.feature.backup.cli;

import io.millrace.common.Clock;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.text.Amounts;
import io.millrace.feature.backup.http.BackupResource;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.DurableAppender;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OlderStates;
import io.millrace.log.backup.Progress;
import io.millrace.log.backup.SharedFiles;
import io.millrace.log.backup.Verification;
import io.millrace.log.record.BatchStreamCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Copies what a backup lacks of a snapshot. If that snapshot is lost, another continues with what has been copied. Confined to its command. */
final class BackupUpdate implements AutoCloseable {
    /** @param unmodified whether nothing is known to have written to the file since its checksum was computed */
    private record Copy(Manifest.Entry entry, Path file, boolean unmodified) {}

    /** @param prefix the copy that the file begins with, whose checksum {@code crc} continues */
    private record Transfer(SnapshotListing.File wanted, ReadAhead.Range range, Optional<Copy> prefix, CRC32C crc) {}

    private static final int MANIFEST_BYTES_PER_FILE = 256;

    private final BackupDirectory backup;
    private final Optional<Manifest> previous;
    private final DurableAppender appender;
    private final Map<String, Copy> copies = new HashMap<>();
    private final boolean retainsPrevious;
    private boolean begun;
    private long copiedBytes;

    /** The durable files of a snapshot, with the manifest that would commit them. */
    record Result(Manifest manifest, Corruption corruption) {}

    /** @param retainsPrevious whether the previous backup becomes an older state */
    BackupUpdate(BackupDirectory backup, boolean retainsPrevious) throws IOException {
        this.backup = backup;
        this.previous = backup.manifest();
        this.appender = new DurableAppender(backup.space().disk());
        this.retainsPrevious = retainsPrevious;
    }

    private void begin() throws IOException {
        begun = true;
        backup.beginUpdate();
        if (retainsPrevious && previous.isPresent()) {
            new OlderStates(backup).retain(previous.get());
        }
        for (Manifest.Entry entry : previous.map(Manifest::files).orElse(List.of())) {
            Path file = backup.locate(entry.name());
            if (Files.exists(file)) {
                copies.put(entry.name(), new Copy(entry, file, !backup.isModified(file)));
            }
        }
    }

    long copiedBytes() {
        return copiedBytes;
    }

    Result copy(RemoteSnapshot snapshot, Clock clock, Consumer<String> report)
            throws IOException, InterruptedException {
        SnapshotListing listing = snapshot.listing();
        if (previous.isPresent()) {
            requireContinuation(previous.get(), listing);
        }
        backup.leaveFree(totalBytes -> listing.disks().stream()
                .filter(other -> other.totalBytes() == totalBytes)
                .mapToLong(SnapshotListing.Disk::reservedBytes)
                .sum());
        if (!begun) {
            begin();
        }
        backup.requireDistinct(
                Stream.concat(copies.keySet().stream(), listing.files().stream().map(SnapshotListing.File::name))
                        .toList());
        Progress progress = new Progress(
                "Backed up",
                listing.files().stream()
                        .mapToLong(SnapshotListing.File::sizeBytes)
                        .sum(),
                clock,
                report);
        Manifest.Entry[] listed = new Manifest.Entry[listing.files().size()];
        List<Transfer> transfers = new ArrayList<>();
        for (int index = 0; index < listing.files().size(); index++) {
            SnapshotListing.File wanted = listing.files().get(index);
            Copy copy = copies.get(wanted.name());
            if (copy != null && copy.unmodified() && isCurrent(copy, wanted)) {
                listed[index] = copy.entry();
                progress.add(wanted.sizeBytes());
            } else {
                Transfer transfer = plan(snapshot, index, copy);
                transfers.add(transfer);
                progress.add(transfer.range().start());
            }
        }
        FreeSpace space = backup.space();
        space.require(bytesToWrite(transfers, listed.length));
        Corruption corruption = new Corruption(backup, previous, listing);
        List<ReadAhead.Range> ranges = transfers.stream().map(Transfer::range).toList();
        try (ReadAhead parts = new ReadAhead(snapshot, ranges)) {
            for (Transfer transfer : transfers) {
                listed[transfer.range().file()] = update(transfer, parts, corruption, (bytes, sizeBytes) -> {
                    space.require(sizeBytes);
                    copiedBytes += sizeBytes;
                    progress.add(sizeBytes);
                });
            }
        }
        appender.fsync();
        List<Manifest.Entry> entries = new ArrayList<>(List.of(listed));
        entries.addAll(corruption.addedFiles());
        return new Result(new Manifest(listing.source(), listing.timeMs(), listing.logs(), entries), corruption);
    }

    /** An update repeats deletions, so it must not follow those that nobody has asked for. */
    private void requireContinuation(Manifest manifest, SnapshotListing listing) throws BackupException {
        String remedy = " The backup as of " + Instant.ofEpochMilli(manifest.timeMs())
                + " may have the only copy of some records, and is unchanged. Choose another directory, or empty this one.";
        if (!manifest.source().equals(listing.source())) {
            throw new BackupException(backup.root()
                    + " has a backup of another broker or cluster, or of this one before its data was replaced, restored or moved."
                    + remedy);
        }
        if (listing.omissions().contains(SnapshotListing.NO_SECRETS)
                && manifest.files().stream().anyMatch(file -> file.name().startsWith(SnapshotListing.SECRETS + "/"))) {
            throw new BackupException(
                    "The backup in " + backup.root() + " has the broker's keys, which only a super user can back up."
                            + " It is unchanged. Run the command as a super user, or choose another directory.");
        }
        List<String> withLoss = manifest.logsWithLoss(listing.logs());
        if (withLoss.isEmpty() && listing.lastLossMs() > manifest.timeMs()) {
            throw new BackupException(
                    "The broker has started with records missing at " + Instant.ofEpochMilli(listing.lastLossMs())
                            + ", after the backup in " + backup.root() + ". Its log names them." + remedy);
        }
        if (!withLoss.isEmpty()) {
            throw new BackupException("The broker has lost records of " + Amounts.names(withLoss)
                    + " since the backup in " + backup.root() + "." + remedy);
        }
    }

    /** Returns what the user should know about the target, because an unmounted disk looks like an empty directory. */
    List<String> warnings(SnapshotListing listing) throws IOException {
        List<String> warnings = new ArrayList<>();
        if (previous.isEmpty()) {
            warnings.add(
                    backup.root() + " had no earlier backup. If you expected one, check that its disk is mounted.");
        }
        long totalBytes = backup.space().disk().getTotalSpace();
        if (listing.disks().stream().anyMatch(other -> other.totalBytes() == totalBytes)) {
            warnings.add(backup.root()
                    + " seems to be on a disk of the broker, so the backup would not survive that disk's failure.");
        }
        return warnings;
    }

    /** Nothing is freed before the commit, because the previous backup must stay complete until then. */
    private static long bytesToWrite(List<Transfer> transfers, int files) throws IOException {
        long bytes = (long) files * MANIFEST_BYTES_PER_FILE;
        for (Transfer transfer : transfers) {
            Optional<Copy> prefix = transfer.prefix();
            boolean continues = prefix.isPresent() && !mustUnshare(prefix.get(), transfer.wanted());
            bytes += FreeSpace.inBlocks(transfer.wanted().sizeBytes())
                    - (continues ? FreeSpace.inBlocks(transfer.range().start()) : 0);
        }
        return bytes;
    }

    /** A file that an older state or a broker shares must not change its size. */
    private static boolean mustUnshare(Copy copy, SnapshotListing.File wanted) throws IOException {
        return Math.max(wanted.sizeBytes(), Files.size(copy.file()))
                        > copy.entry().sizeBytes()
                && SharedFiles.isShared(copy.file());
    }

    private static Transfer plan(RemoteSnapshot snapshot, int index, @Nullable Copy copy)
            throws IOException, InterruptedException {
        SnapshotListing.File wanted = snapshot.listing().files().get(index);
        Optional<CRC32C> crc = copy == null ? Optional.empty() : prefixChecksum(snapshot, index, copy);
        Optional<Copy> prefix = Optional.ofNullable(copy).filter(known -> crc.isPresent());
        long start = prefix.map(known -> known.entry().sizeBytes()).orElse(0L);
        return new Transfer(
                wanted, new ReadAhead.Range(index, start, wanted.sizeBytes()), prefix, crc.orElseGet(CRC32C::new));
    }

    private Manifest.Entry update(Transfer transfer, ReadAhead parts, Corruption corruption, ReadAhead.Sink beforeWrite)
            throws IOException, InterruptedException {
        SnapshotListing.File wanted = transfer.wanted();
        copies.remove(wanted.name());
        Path file = transfer.prefix().isPresent()
                ? prepareAppend(transfer.prefix().get(), wanted)
                : backup.stage(wanted.name());
        boolean hasValidBatches = append(transfer, file, parts, beforeWrite);
        if (BackupDirectory.isSegment(file) && !hasValidBatches) {
            return corruption.repair(wanted, file);
        }
        var entry = new Manifest.Entry(
                wanted.name(), wanted.sizeBytes(), (int) transfer.crc().getValue(), wanted.version());
        copies.put(wanted.name(), new Copy(entry, file, true));
        return entry;
    }

    private static boolean isCurrent(Copy copy, SnapshotListing.File wanted) throws IOException {
        return copy.entry().version().equals(wanted.version())
                && copy.entry().sizeBytes() == wanted.sizeBytes()
                && Files.size(copy.file()) == wanted.sizeBytes();
    }

    /** Returns a file that has just the copy's bytes. If it is to grow, no older state or broker shares it. */
    private Path prepareAppend(Copy copy, SnapshotListing.File wanted) throws IOException {
        long sizeBytes = copy.entry().sizeBytes();
        if (mustUnshare(copy, wanted)) {
            return backup.stageCopy(wanted.name(), copy.file(), sizeBytes);
        }
        backup.truncate(copy.file(), sizeBytes);
        return copy.file();
    }

    /** Returns the checksum of a copy if it is intact, and the broker's file begins with it. */
    private static Optional<CRC32C> prefixChecksum(RemoteSnapshot snapshot, int index, Copy copy)
            throws IOException, InterruptedException {
        SnapshotListing.File wanted = snapshot.listing().files().get(index);
        long sizeBytes = copy.entry().sizeBytes();
        if (sizeBytes > wanted.sizeBytes() || Files.size(copy.file()) < sizeBytes) {
            return Optional.empty();
        }
        // A restart of the broker changes the versions of all segments.
        for (long at = 0;
                at < sizeBytes && !copy.entry().version().equals(wanted.version());
                at += BackupResource.MAX_CHECKSUM_BYTES) {
            int length = (int) Math.min(BackupResource.MAX_CHECKSUM_BYTES, sizeBytes - at);
            if (snapshot.checksum(index, at, length)
                    != Verification.checksum(copy.file(), at, length).getValue()) {
                return Optional.empty();
            }
        }
        return Optional.of(Verification.checksum(copy.file(), 0, sizeBytes))
                .filter(crc -> (int) crc.getValue() == copy.entry().crc());
    }

    /** Returns whether the new bytes are valid batches. */
    private boolean append(Transfer transfer, Path file, ReadAhead parts, ReadAhead.Sink beforeWrite)
            throws IOException, InterruptedException {
        if (transfer.prefix().isPresent()
                && transfer.range().start() == transfer.range().endExclusive()) {
            return true;
        }
        BatchStreamCheck batches = new BatchStreamCheck();
        try (DurableAppender.File out = appender.open(file)) {
            parts.read(transfer.range(), (bytes, length) -> {
                beforeWrite.write(bytes, length);
                transfer.crc().update(bytes, 0, length);
                batches.update(bytes, length);
                out.write(bytes, length);
            });
            out.flush();
        }
        return batches.isValid();
    }

    /** Undoes the update, unless it is committed. */
    @Override
    public void close() throws IOException {
        try {
            appender.close();
        } finally {
            if (begun) {
                backup.recover();
                new OlderStates(backup).keepOnly(Integer.MAX_VALUE);
            }
        }
    }
}
