package io.millrace.log.recovery;

import io.millrace.log.LeaderEpochCache;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Finds segments whose log file was removed or emptied outside of the broker. The broker creates a segment's offset index after its log file and
 * removes it first, so an index without a log file proves a loss, even in a compacted log or after the last checkpoint. Stateless.
 */
final class MissingSegments {
    private MissingSegments() {}

    /**
     * Returns the first offset of a missing segment, and records it durably. Call before leftover files are removed.
     *
     * @param listed the first offset that is missing according to the segment manifest
     */
    static OptionalLong detect(
            Path directory, List<String> names, LogLoader.Checkpoints checkpoints, OptionalLong listed)
            throws IOException {
        OptionalLong first = LongStream.concat(find(directory, names, checkpoints).stream(), listed.stream())
                .min();
        if (first.isPresent()) {
            MissingRecordsMarker.write(directory, first.getAsLong());
        }
        return first.stream()
                .filter(offset -> offset < MissingRecordsMarker.NO_SEGMENTS)
                .findFirst();
    }

    /** Returns the value for the {@link MissingRecordsMarker} of a directory with these files; empty if no segment is missing. */
    static OptionalLong find(Path directory, List<String> names, LogLoader.Checkpoints checkpoints) throws IOException {
        NavigableSet<Long> present = baseOffsetsAfterSwaps(names);
        // Kafka and earlier versions rename the log file first.
        Set<Long> halfDeleted = baseOffsets(names, LogFiles.RECORDS + LogFiles.DELETED);
        halfDeleted.removeAll(baseOffsets(names, LogFiles.OFFSET_INDEX + LogFiles.DELETED));
        NavigableSet<Long> known = baseOffsets(names, LogFiles.OFFSET_INDEX);
        known.addAll(present);
        Set<Long> swapped = baseOffsets(names, LogFiles.RECORDS + LogFiles.SWAP);
        for (long base : known) {
            Long next = present.higher(base);
            boolean needed = next == null || next > checkpoints.logStartOffset();
            boolean durable = next != null && next <= checkpoints.recoveryPoint() && !swapped.contains(base);
            boolean lost =
                    present.contains(base) ? durable && wasEmptied(directory, base) : !halfDeleted.contains(base);
            if (needed && lost) {
                return OptionalLong.of(Math.max(base, checkpoints.logStartOffset()));
            }
        }
        // A log's only segment may have no index yet. An interrupted truncation leaves the same files.
        if (present.isEmpty() && !checkpoints.clean() && names.contains(LeaderEpochCache.FILE_NAME)) {
            return OptionalLong.of(MissingRecordsMarker.NO_SEGMENTS);
        }
        return OptionalLong.empty();
    }

    /** Compaction can leave an empty segment, but its time index then has no entry, or only preallocated zeros. */
    private static boolean wasEmptied(Path directory, long base) throws IOException {
        Path times = LogFiles.of(directory, base, LogFiles.TIME_INDEX);
        if (Files.size(LogFiles.of(directory, base, LogFiles.RECORDS)) > 0 || Files.notExists(times)) {
            return false;
        }
        try (InputStream index = Files.newInputStream(times)) {
            byte[] timestamp = index.readNBytes(Long.BYTES);
            return timestamp.length == Long.BYTES && ByteBuffer.wrap(timestamp).getLong() > 0;
        }
    }

    static NavigableSet<Long> baseOffsets(List<String> names, String suffix) {
        return names.stream()
                .filter(name -> name.endsWith(suffix))
                .flatMapToLong(name -> LogFiles.offsetOf(name).stream())
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Includes the outputs of finished compactions, which replace their sources when the log is loaded. */
    static NavigableSet<Long> baseOffsetsAfterSwaps(List<String> names) {
        NavigableSet<Long> bases = baseOffsets(names, LogFiles.RECORDS);
        bases.addAll(baseOffsets(names, LogFiles.RECORDS + LogFiles.SWAP));
        return bases;
    }
}
