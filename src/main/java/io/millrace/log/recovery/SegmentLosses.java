package io.millrace.log.recovery;

import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentEnd;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentManifestFile;
import io.millrace.log.segment.SegmentSummary;
import io.millrace.log.segment.SegmentSummary.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The result of comparing a log's files with its segment manifest, which changes no file. A corrupt batch is not a finding here, because
 * the rest of its segment stays readable. Immutable.
 *
 * @param findings one for each entry of the manifest, in offset order
 */
record SegmentLosses(List<Finding> findings) {
    /** Two headers of each segment are read, so the window is no larger than one. */
    private static final int HEADER_WINDOW_BYTES = 64;

    enum State {
        PRESENT,
        /** The broker was deleting or compacting the segment. */
        OBSOLETE,
        /** Only the transaction index differs. */
        WRONG_INDEX,
        /** The log file has lost its end. */
        SHORTENED,
        EMPTIED,
        MISSING,
        /** The log file has other valid records. */
        REPLACED,
        /** The same, with offsets of another segment. It may be the only copy of that one. */
        MISPLACED
    }

    record Finding(SegmentSummary expected, State state) {}

    /** @param names the files in the log's directory */
    static SegmentLosses find(
            SegmentManifestFile manifest, List<String> names, LogLoader.Checkpoints checkpoints, FileOpener opener)
            throws IOException {
        List<Finding> findings = new ArrayList<>();
        if (names.contains(LogFiles.SEGMENT_MANIFEST)) {
            List<SegmentSummary> entries = manifest.read();
            // The entries of these segments remain only if a power failure has reordered the renames.
            Set<Long> renamed = MissingSegments.baseOffsets(names, LogFiles.RECORDS + LogFiles.DELETED);
            renamed.removeAll(MissingSegments.baseOffsets(names, LogFiles.RECORDS));
            renamed.addAll(MissingSegments.baseOffsets(names, LogFiles.RECORDS + LogFiles.SWAP));
            for (int i = 0; i < entries.size(); i++) {
                SegmentSummary entry = entries.get(i);
                long nextBase = i + 1 < entries.size() ? entries.get(i + 1).baseOffset() : Long.MAX_VALUE;
                boolean obsolete = nextBase <= checkpoints.logStartOffset() || renamed.contains(entry.baseOffset());
                findings.add(new Finding(
                        entry,
                        obsolete
                                ? State.OBSOLETE
                                : compare(manifest.directory(), entry, nextBase, checkpoints, opener)));
            }
        }
        return new SegmentLosses(findings);
    }

    private static State compare(
            Path directory,
            SegmentSummary expected,
            long nextBase,
            LogLoader.Checkpoints checkpoints,
            FileOpener opener)
            throws IOException {
        Path file = LogFiles.of(directory, expected.baseOffset(), LogFiles.RECORDS);
        if (Files.notExists(file)) {
            return State.MISSING;
        }
        int sizeBytes = (int) Math.min(Files.size(file), Integer.MAX_VALUE);
        boolean hadMarkers =
                expected.aborts().markers().hasRemaining() && expected.baseOffset() < checkpoints.recoveryPoint();
        if (sizeBytes == 0 && (expected.sizeBytes() > 0 || hadMarkers)) {
            return State.EMPTIED;
        }
        State state = State.PRESENT;
        if (expected.kind() == Kind.SEALED) {
            SegmentFile records = new SegmentFile(opener, file, sizeBytes);
            try {
                state = compare(records, expected);
            } finally {
                records.release();
            }
        }
        if (state == State.REPLACED
                && !SegmentEnd.read(opener, file, sizeBytes, ByteBuffer.allocate(HEADER_WINDOW_BYTES))
                        .fitsBefore(nextBase)) {
            return State.MISPLACED;
        }
        Path index = LogFiles.of(directory, expected.baseOffset(), LogFiles.TRANSACTION_INDEX);
        return state == State.PRESENT && !expected.matchesIndex(index) ? State.WRONG_INDEX : state;
    }

    private static State compare(SegmentFile records, SegmentSummary expected) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_WINDOW_BYTES);
        if (expected.matches(records, header)) {
            return State.PRESENT;
        }
        if (expected.hasForeignBatch(records)) {
            return State.REPLACED;
        }
        if (records.sizeBytes() < expected.sizeBytes()) {
            return State.SHORTENED;
        }
        return expected.startsLike(records, header) && isValid(records) ? State.REPLACED : State.PRESENT;
    }

    private static boolean isValid(SegmentFile records) throws IOException {
        BatchCursor cursor =
                new BatchCursor(records, 0, records.sizeBytes(), ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES));
        while (cursor.next()) {
            if (!cursor.crcIsValid()) {
                return false;
            }
        }
        return cursor.corruption() == null;
    }

    /** Returns the findings without those that the replay of a write-ahead log may still repair. */
    SegmentLosses beforeReplay() {
        return new SegmentLosses(findings.stream()
                .filter(finding -> finding.state() != State.SHORTENED && finding.state() != State.EMPTIED)
                .toList());
    }

    /** @param dense whether the log has no gaps, so that its offsets already show a shortened or misplaced segment */
    OptionalLong firstMissing(LogLoader.Checkpoints checkpoints, boolean dense) {
        return findings.stream()
                .filter(finding -> switch (finding.state()) {
                    case PRESENT, OBSOLETE, WRONG_INDEX -> false;
                    case SHORTENED, MISPLACED -> !dense;
                    case EMPTIED, MISSING, REPLACED -> true;
                })
                .mapToLong(finding -> Math.max(finding.expected().baseOffset(), checkpoints.logStartOffset()))
                .findFirst();
    }

    List<Long> replacedBaseOffsets() {
        return findings.stream()
                .filter(finding -> finding.state() == State.REPLACED)
                .map(finding -> finding.expected().baseOffset())
                .toList();
    }
}
