package io.millrace.log.backup;

import static java.nio.file.StandardOpenOption.WRITE;

import io.millrace.common.file.FileRanges;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites the copy of a corrupt segment with only valid batches, because a restore would truncate the log at the first corrupt one. Those
 * that the previous backup has intact are taken from it. Confined to one call.
 */
public final class SegmentRepair {
    private static final int WINDOW_BYTES = 1 << 20;

    private final FileChannel out;
    private final Optional<Batches> previous;
    private final List<Gap> gaps = new ArrayList<>();
    private long nextOffset;

    /** Offsets that were in corrupt bytes, or that compaction has removed next to them. */
    public record Gap(long fromOffset, long toOffsetExclusive) {}

    private SegmentRepair(FileChannel out, Optional<Batches> previous, long baseOffset) {
        this.out = out;
        this.previous = previous;
        this.nextOffset = baseOffset;
    }

    /**
     * Durably writes the valid batches to an empty file, and returns what it lacks.
     *
     * @param endOffset the base offset of the next segment, or the end of the log
     */
    public static List<Gap> run(
            Batches corrupt, Optional<Batches> previous, long baseOffset, long endOffset, Path target)
            throws IOException {
        try (FileChannel out = FileChannel.open(target, WRITE)) {
            SegmentRepair repair = new SegmentRepair(out, previous, baseOffset);
            while (corrupt.next(repair.nextOffset)) {
                if (corrupt.hasSkipped) {
                    repair.fill(corrupt.batch.baseOffset());
                }
                repair.append(corrupt.batch);
            }
            if (corrupt.hasSkipped) {
                repair.fill(endOffset);
            }
            out.force(true);
            return repair.gaps;
        }
    }

    private void fill(long endOffset) throws IOException {
        if (previous.isPresent()) {
            Batches intact = previous.get().fromStart();
            while (intact.next(0) && intact.batch.nextOffset() <= endOffset) {
                if (intact.batch.baseOffset() >= nextOffset) {
                    noteGap(intact.batch.baseOffset());
                    append(intact.batch);
                }
            }
        }
        noteGap(endOffset);
    }

    private void noteGap(long endOffset) {
        if (nextOffset < endOffset) {
            gaps.add(new Gap(nextOffset, endOffset));
        }
    }

    private void append(RecordBatch batch) throws IOException {
        for (ByteBuffer bytes = batch.bytes(); bytes.hasRemaining(); ) {
            out.write(bytes);
        }
        nextOffset = batch.nextOffset();
    }

    /** A cursor over the valid batches in the first bytes of a file. */
    public static final class Batches {
        /** A corrupt length must not exhaust the heap. */
        private static final long MAX_BATCH_BYTES = Runtime.getRuntime().maxMemory() / 2;

        private final Path file;
        private final long sizeBytes;
        private final RecordBatch batch = new RecordBatch();
        private ByteBuffer window = ByteBuffer.allocate(0);
        private long windowPosition;
        private long position;
        private boolean hasSkipped;

        public Batches(Path file, long sizeBytes) {
            this.file = file;
            this.sizeBytes = sizeBytes;
        }

        private Batches fromStart() {
            return new Batches(file, sizeBytes);
        }

        private boolean next(long minOffset) throws IOException {
            hasSkipped = position < sizeBytes && !isValid(position, minOffset);
            if (hasSkipped) {
                // A record's value can contain a valid batch, so bytes are searched only if the length is corrupt too.
                long after = position + lengthAt(position);
                position = after == sizeBytes || isValid(after, minOffset) ? after : position + 1;
                while (position < sizeBytes && !isValid(position, minOffset)) {
                    position++;
                }
            }
            if (position == sizeBytes) {
                return false;
            }
            position += batch.sizeBytes();
            return true;
        }

        /** Returns 0 if no batch with this header fits into the file. */
        private int lengthAt(long at) throws IOException {
            if (sizeBytes - at < RecordBatch.HEADER_BYTES) {
                return 0;
            }
            int length = load(at, RecordBatch.HEADER_BYTES).sizeBytes();
            return length >= RecordBatch.HEADER_BYTES && length <= Math.min(sizeBytes - at, MAX_BATCH_BYTES)
                    ? length
                    : 0;
        }

        private boolean isValid(long at, long minOffset) throws IOException {
            int length = lengthAt(at);
            return length > 0
                    && batch.magic() == RecordBatch.MAGIC
                    && batch.baseOffset() >= minOffset
                    && load(at, length).crcIsValid();
        }

        private RecordBatch load(long at, int length) throws IOException {
            if (at < windowPosition || at + length > windowPosition + window.limit()) {
                window = ByteBuffer.allocate((int) Math.min(Math.max(length, WINDOW_BYTES), sizeBytes - at));
                windowPosition = at;
                FileRanges.read(file, at, window);
                window.flip();
            }
            return batch.wrap(window, (int) (at - windowPosition));
        }
    }
}
