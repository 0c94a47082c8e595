package io.millrace.log.segment;

import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes or rolls back the operations that a shutdown interrupted in a partition directory: deletions, compactions
 * and segment swaps. Confined to the loading worker.
 */
public final class LeftoverFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverFiles.class);

    private static final DestructionReason UNFINISHED = new DestructionReason.WorkingCopy("compaction");

    private final Path directory;

    public LeftoverFiles(Path directory) {
        this.directory = directory;
    }

    /** Cleans up the directory, leaving only segment files and unrelated files. */
    public void cleanUp() throws IOException {
        long firstCleaned = Long.MAX_VALUE;
        List<Path> swaps = new ArrayList<>();
        List<Path> cleaned = new ArrayList<>();
        for (Path file : files()) {
            String name = name(file);
            if (name.endsWith(LogFiles.DELETED)
                    && !name.equals(LogFiles.SEGMENT_MANIFEST)
                    && !name.equals(LogFiles.SKIPPED_OFFSETS)) {
                RecordDestruction.delete(file, DestructionReason.MARKED);
            } else if (name.startsWith(LogFiles.PRODUCER_SPILL)) {
                RecordDestruction.delete(file, DestructionReason.NO_RECORDS);
            } else if (name.endsWith(LogFiles.CLEANED)) {
                firstCleaned = Math.min(firstCleaned, offset(file).orElse(Long.MAX_VALUE));
                cleaned.add(file);
            } else if (name.endsWith(LogFiles.SWAP)) {
                swaps.add(file);
            }
        }
        // Log files first: after another crash, one that is still a swap would delete the indexes that are already in
        // place.
        swaps.sort(Comparator.comparing(swap -> !name(swap).endsWith(LogFiles.RECORDS + LogFiles.SWAP)));
        if (!swaps.isEmpty()) {
            finishSwaps(dropUnfinished(swaps, firstCleaned));
        }
        for (Path file : cleaned) {
            RecordDestruction.delete(file, UNFINISHED); // Last, because they mark their swaps as unfinished.
        }
        removeOrphans();
    }

    /**
     * Discards swaps that cannot be trusted because their compaction still had unfinished outputs below them. Their
     * sources are kept.
     */
    private List<Path> dropUnfinished(List<Path> swaps, long firstCleaned) throws IOException {
        List<Path> finished = new ArrayList<>();
        for (Path swap : swaps) {
            if (offset(swap).orElse(Long.MAX_VALUE) >= firstCleaned) {
                RecordDestruction.delete(swap, UNFINISHED);
            } else {
                finished.add(swap);
            }
        }
        return finished;
    }

    private void finishSwaps(List<Path> swaps) throws IOException {
        for (Path swap : swaps) {
            OptionalLong base = offset(swap);
            if (name(swap).endsWith(LogFiles.RECORDS + LogFiles.SWAP) && base.isPresent()) {
                deleteSources(swap, base.getAsLong(), endOffset(swap, base.getAsLong()));
            }
        }
        for (Path swap : swaps) {
            Path target = directory.resolve(withoutSuffix(name(swap), LogFiles.SWAP));
            LOG.info("{}: completing the interrupted swap of {}", directory.getFileName(), target.getFileName());
            RecordDestruction.replace(target, new DestructionReason.Rewritten(swap));
        }
    }

    private void deleteSources(Path swap, long firstInclusive, long lastExclusive) throws IOException {
        for (Path file : files()) {
            long base = offset(file).orElse(-1);
            if (isSegmentFile(name(file)) && base >= firstInclusive && base < lastExclusive) {
                RecordDestruction.delete(file, new DestructionReason.Rewritten(swap));
            }
        }
    }

    private static long endOffset(Path records, long baseOffset) throws IOException {
        SegmentFile file = new SegmentFile(FileOpener.SYSTEM, records, Math.toIntExact(Files.size(records)));
        LegacySegmentConverter.Entries old = LegacySegmentConverter.entriesOf(records);
        BatchCursor cursor = new BatchCursor(
                file, old.sizeBytes(), file.sizeBytes(), ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES));
        long end = Math.max(baseOffset + 1, old.endOffset());
        try {
            while (cursor.next()) {
                end = Math.max(end, cursor.batch().nextOffset());
            }
            return end;
        } finally {
            file.release();
        }
    }

    /** Deletes index files without a log file, as left by a crash during deletion. */
    private void removeOrphans() throws IOException {
        for (Path file : files()) {
            OptionalLong base = offset(file);
            if (base.isPresent()
                    && isSegmentFile(name(file))
                    && !Files.exists(LogFiles.of(directory, base.getAsLong(), LogFiles.RECORDS))) {
                LOG.warn(
                        "{}: deleting orphaned file {}, which has no log segment",
                        directory.getFileName(),
                        file.getFileName());
                RecordDestruction.delete(file, DestructionReason.NO_RECORDS);
            }
        }
    }

    private static boolean isSegmentFile(String name) {
        return name.endsWith(LogFiles.RECORDS)
                || name.endsWith(LogFiles.OFFSET_INDEX)
                || name.endsWith(LogFiles.TIME_INDEX)
                || name.endsWith(LogFiles.TRANSACTION_INDEX);
    }

    private static OptionalLong offset(Path file) {
        return LogFiles.offsetOf(name(file));
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static String withoutSuffix(String name, String suffix) {
        return name.substring(0, name.length() - suffix.length());
    }

    /** Sorted, so that a segment's offset index is handled before its log file, and its transaction index after it. */
    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
