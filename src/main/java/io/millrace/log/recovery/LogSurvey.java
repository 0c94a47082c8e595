package io.millrace.log.recovery;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogRebuild;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentEnd;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentManifestFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a log would hold once it is loaded, found without changing its files. Few checksums are verified, and the write-ahead log is
 * not replayed. Immutable.
 *
 * @param lastRecordEpoch -1 if the log has no records
 * @param firstMissing what the log's {@link MissingRecordsMarker} would hold after it was loaded
 */
public record LogSurvey(
        int segments,
        long sizeBytes,
        long startOffset,
        long endOffset,
        int lastRecordEpoch,
        OptionalLong firstMissing) {
    private static final FileOpener READ_ONLY = (path, options) -> FileChannel.open(path, StandardOpenOption.READ);

    public static LogSurvey of(Path directory, int partition, TopicConfig config, LogLoader.Checkpoints checkpoints)
            throws IOException {
        return of(directory, partition, config, checkpoints, false);
    }

    /** If a write-ahead log awaits its replay, a log that ends before its recovery point has not lost records. */
    public static LogSurvey of(
            Path directory, int partition, TopicConfig config, LogLoader.Checkpoints checkpoints, boolean hasWal)
            throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            names = files.map(file -> file.getFileName().toString()).toList();
        }
        NavigableSet<Long> bases = MissingSegments.baseOffsets(names, LogFiles.RECORDS);
        LogRecovery.Gaps gaps = LogLoader.validGaps(new OffsetGapMarker(directory), config, checkpoints);
        boolean dense = gaps == LogRecovery.Gaps.NONE;
        BatchCheck batches = new BatchCheck(
                checkpoints.recoveryPoint(), gaps, checkpoints.clean() ? Optional.empty() : epochsOf(directory));
        LongStream.Builder missing = LongStream.builder();
        MissingRecordsMarker.read(directory).ifPresent(missing);
        MissingSegments.find(directory, names, checkpoints).ifPresent(missing);
        NavigableSet<Long> withSwaps = MissingSegments.baseOffsetsAfterSwaps(names);
        SegmentManifestFile manifest =
                new SegmentManifestFile(directory, PartitionMetadataFile.readIfValid(directory), partition);
        SegmentLosses losses = SegmentLosses.find(manifest, names, checkpoints, READ_ONLY);
        (hasWal ? losses.beforeReplay() : losses)
                .firstMissing(checkpoints, dense)
                .ifPresent(missing);
        losses.replacedBaseOffsets().forEach(bases::remove);
        losses.replacedBaseOffsets().forEach(withSwaps::remove);
        long start = Math.max(checkpoints.logStartOffset(), withSwaps.isEmpty() ? 0 : withSwaps.first());
        if (dense && checkpoints.clean() && start > checkpoints.logStartOffset()) {
            missing.add(checkpoints.logStartOffset());
        }
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
        long sizeBytes = 0;
        long end = start;
        int epoch = -1;
        for (long base : bases) {
            Path file = LogFiles.of(directory, base, LogFiles.RECORDS);
            long fileBytes = Files.size(file);
            int readableBytes = (int) Math.min(fileBytes, Integer.MAX_VALUE);
            SegmentEnd last = SegmentEnd.read(READ_ONLY, file, readableBytes, window);
            Long next = bases.higher(base);
            boolean recovered = !checkpoints.clean() && (next == null || next > checkpoints.recoveryPoint());
            boolean fits = last.fitsBefore(next == null ? Long.MAX_VALUE : next);
            if (recovered) {
                SegmentFile records = new SegmentFile(READ_ONLY, file, readableBytes);
                try {
                    if (!fits || startsWithForeignBatch(records, base, batches, window)) {
                        Prefix kept = acceptedPrefix(records, base, batches, window);
                        if (next != null && kept.sizeBytes() == fileBytes) {
                            throw LogRecovery.overlap(file, kept.endOffset());
                        }
                        sizeBytes += kept.sizeBytes();
                        end = Math.max(end, kept.endOffset());
                        epoch = Math.max(epoch, kept.lastEpoch());
                        missing.add(end);
                        break; // Crash recovery sets the rest of the log aside.
                    }
                } finally {
                    records.release();
                }
            } else if (!fits && next == null) {
                throw LogRebuild.misplaced(file, last.endOffset() - 1);
            }
            sizeBytes += fileBytes;
            end = Math.max(end, last.endOffset());
            epoch = Math.max(epoch, last.lastEpoch());
            OptionalLong gap = dense && next != null ? last.firstMissingBefore(next) : OptionalLong.empty();
            if (gap.isPresent() && recovered) {
                missing.add(MissingRecordsMarker.POSSIBLY_AT_END);
                break; // Crash recovery ends the log here, and sets the later segments aside.
            }
            gap.ifPresent(missing);
        }
        if (!hasWal && end < checkpoints.recoveryPoint()) {
            missing.add(end);
        }
        return new LogSurvey(
                bases.size(), sizeBytes, start, end, epoch, missing.build().min());
    }

    private static Optional<LeaderEpochCache> epochsOf(Path directory) throws IOException {
        try {
            return Optional.of(LeaderEpochCache.load(directory.resolve(LeaderEpochCache.FILE_NAME)));
        } catch (CheckpointFile.MalformedException rebuiltAtStartup) {
            return Optional.empty();
        }
    }

    /** The batches at the start of a segment that crash recovery accepts. */
    private record Prefix(int sizeBytes, long endOffset, int lastEpoch) {}

    private static Prefix acceptedPrefix(SegmentFile records, long base, BatchCheck batches, ByteBuffer window)
            throws IOException {
        BatchCursor cursor = new BatchCursor(records, 0, records.sizeBytes(), window);
        Prefix prefix = new Prefix(0, base, -1);
        while (cursor.next() && batches.check(cursor, prefix.endOffset()) == null) {
            prefix = new Prefix(
                    cursor.nextPosition(),
                    cursor.batch().nextOffset(),
                    cursor.batch().leaderEpoch());
        }
        return prefix;
    }

    /** A batch with an invalid checksum does not count, because the write-ahead log may repair it. */
    private static boolean startsWithForeignBatch(SegmentFile records, long base, BatchCheck batches, ByteBuffer window)
            throws IOException {
        BatchCursor cursor = new BatchCursor(records, 0, records.sizeBytes(), window);
        return cursor.next() && batches.check(cursor, base) != null && cursor.crcIsValid();
    }
}
