package io.millrace.feature.tiering.restore;

import io.millrace.coordinator.restore.CorrectedLog;
import io.millrace.log.directory.RestoredSegment;
import io.millrace.log.record.RecordBatch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The segment files of a partition while its backup is written to them. Confined to one thread. */
final class RestoredLog {
    private static final long SEGMENT_BYTES = 256 << 20;

    private final Path directory;
    private final Backup backup;
    private final List<RestoredSegment> segments = new ArrayList<>();

    RestoredLog(Path directory, Backup backup) {
        this.directory = directory;
        this.backup = backup;
    }

    Backup backup() {
        return backup;
    }

    void append(long baseOffset, byte[] batches) throws IOException {
        if (segments.isEmpty() || last().sizeBytes() >= SEGMENT_BYTES) {
            segments.add(new RestoredSegment(directory, baseOffset));
        }
        last().add(batches);
    }

    /**
     * Reads the files back and compares them with what the backup recorded, appends the correction if the log needs one, and flushes them.
     *
     * @return the first difference; empty if there is none
     */
    Optional<String> finish(Optional<CorrectedLog> corrected) throws IOException {
        List<String> defects = new ArrayList<>();
        long sizeBytes = 0;
        long endOffset = 0;
        for (RestoredSegment segment : segments) {
            endOffset = verify(segment, endOffset, corrected, defects);
            sizeBytes += segment.sizeBytes();
        }
        if (sizeBytes != backup.sizeBytes() || endOffset != backup.endOffset()) {
            defects.add("it has %s bytes and ends at offset %s, but its backup recorded %s bytes and offset %s"
                    .formatted(sizeBytes, endOffset, backup.sizeBytes(), backup.endOffset()));
        }
        Optional<byte[]> correction = corrected.flatMap(CorrectedLog::correction);
        if (correction.isPresent()) {
            last().add(correction.get());
        }
        for (RestoredSegment segment : segments) {
            segment.flush();
        }
        return defects.stream().findFirst();
    }

    /** Returns the offset after the last batch. */
    private static long verify(
            RestoredSegment segment, long fromOffset, Optional<CorrectedLog> corrected, List<String> defects)
            throws IOException {
        long nextOffset = fromOffset;
        RecordBatch batch = new RecordBatch();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(segment.path()))) {
            for (long leftBytes = segment.sizeBytes(); leftBytes > 0; ) {
                byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
                int size = header.length < RecordBatch.HEADER_BYTES
                        ? 0
                        : batch.wrap(ByteBuffer.wrap(header), 0).sizeBytes();
                if (size < RecordBatch.HEADER_BYTES || size > leftBytes) {
                    defects.add("the batch after offset " + nextOffset + " has an invalid size");
                    break;
                }
                byte[] bytes = Arrays.copyOf(header, size);
                in.readNBytes(bytes, header.length, size - header.length);
                batch.wrap(ByteBuffer.wrap(bytes), 0);
                if (!batch.crcIsValid() || batch.baseOffset() < nextOffset) {
                    defects.add("the batch at offset " + batch.baseOffset() + " is corrupt or out of order");
                } else if (corrected.isPresent()) {
                    corrected.get().read(bytes);
                }
                nextOffset = batch.nextOffset();
                leftBytes -= size;
            }
        }
        return nextOffset;
    }

    private RestoredSegment last() {
        return segments.get(segments.size() - 1);
    }
}
