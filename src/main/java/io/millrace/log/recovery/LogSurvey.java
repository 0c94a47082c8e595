package io.millrace.log.recovery;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogRebuild;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.segment.BatchCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a log would hold once it is loaded, found without changing its files. Checksums are not verified, and the write-ahead log is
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

    public static LogSurvey of(Path directory, TopicConfig config, LogLoader.Checkpoints checkpoints)
            throws IOException {
        return of(directory, config, checkpoints, false);
    }

    /** If a write-ahead log awaits its replay, a log that ends before its recovery point has not lost records. */
    public static LogSurvey of(Path directory, TopicConfig config, LogLoader.Checkpoints checkpoints, boolean hasWal)
            throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            names = files.map(file -> file.getFileName().toString()).toList();
        }
        NavigableSet<Long> bases = MissingSegments.baseOffsets(names, LogFiles.RECORDS);
        boolean dense =
                LogLoader.validGaps(new OffsetGapMarker(directory), config, checkpoints) == LogRecovery.Gaps.NONE;
        LongStream.Builder missing = LongStream.builder();
        MissingRecordsMarker.read(directory).ifPresent(missing);
        MissingSegments.find(names, checkpoints).ifPresent(missing);
        NavigableSet<Long> withSwaps = MissingSegments.baseOffsetsAfterSwaps(names);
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
            SegmentEnd last = SegmentEnd.read(READ_ONLY, file, (int) Math.min(fileBytes, Integer.MAX_VALUE), window);
            Long next = bases.higher(base);
            boolean recovered = !checkpoints.clean() && (next == null || next > checkpoints.recoveryPoint());
            if (!last.fitsBefore(next == null ? Long.MAX_VALUE : next)) {
                if (recovered) {
                    missing.add(MissingRecordsMarker.POSSIBLY_AT_END);
                    break; // Crash recovery sets this segment and the later ones aside.
                } else if (next == null) {
                    throw LogRebuild.misplaced(file, last.endOffset() - 1);
                }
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
}
