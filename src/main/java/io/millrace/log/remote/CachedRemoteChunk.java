package io.millrace.log.remote;

import io.millrace.common.CooperativeYield;
import io.millrace.common.TimestampOffset;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.FileSlice;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Batches that were downloaded from tiered storage into a cache file, from which they are served like local ones.
 * Thread-safe because it is immutable. The file stays readable until the last reader releases it.
 */
public final class CachedRemoteChunk {
    private static final DestructionReason CACHED = new DestructionReason.WorkingCopy("read cache");

    /** The JDK caches a direct buffer per thread, as large as the largest heap buffer that the thread has written. */
    private static final int MAX_WRITE_BYTES = 256 << 10;

    private final SegmentFile file;

    /** Last offsets and positions of the batches; the last position is the end of the file. */
    private final long[] lastOffsets;

    private final int[] positions;

    private CachedRemoteChunk(SegmentFile file, long[] lastOffsets, int[] positions) {
        this.file = file;
        this.lastOffsets = lastOffsets;
        this.positions = positions;
    }

    /**
     * Verifies every batch and writes them to a file. Blocks.
     *
     * @param what describes the data in error messages
     * @throws CorruptChunkException if the batches are incomplete or corrupt
     * @throws IOException if the write fails
     */
    static CachedRemoteChunk write(OpenFiles files, Path path, ByteBuffer bytes, String what) throws IOException {
        long[][] last = {new long[64]};
        int[][] at = {new int[64]};
        int[] count = new int[1];
        int end = bytes.remaining();
        CooperativeYield cooperativeYield = new CooperativeYield();
        new BatchScan().run(bytes.slice(), what, (batch, position, inside) -> {
            if (count[0] + 1 == at[0].length) {
                last[0] = Arrays.copyOf(last[0], 2 * last[0].length);
                at[0] = Arrays.copyOf(at[0], 2 * at[0].length);
            }
            last[0][count[0]] = batch.lastOffset();
            at[0][count[0]++] = (int) position;
            cooperativeYield.onProcessed(inside.remaining());
        });
        at[0][count[0]] = end;
        SegmentFile file = SegmentFile.ofCache(files, path);
        RecordDestruction.delete(file.path(), CACHED);
        file.create();
        for (int from = 0; from < end; from += MAX_WRITE_BYTES) {
            int piece = Math.min(MAX_WRITE_BYTES, end - from);
            file.write(bytes.slice(bytes.position() + from, piece));
            file.commitWrite(piece);
            cooperativeYield.onProcessed(piece);
        }
        return new CachedRemoteChunk(file, Arrays.copyOf(last[0], count[0]), Arrays.copyOf(at[0], count[0] + 1));
    }

    public int sizeBytes() {
        return file.sizeBytes();
    }

    /** Returns the offset after the last batch, or 0 if there is none. */
    public long endOffset() {
        return lastOffsets.length == 0 ? 0 : lastOffsets[lastOffsets.length - 1] + 1;
    }

    /**
     * Reads complete batches, starting with the one that contains an offset, and at least one if {@code minOneBatch} is
     * set. Returns empty if the chunk was released or no batch fits.
     */
    public Optional<RecordSlice> read(long offset, int maxBytes, boolean minOneBatch) {
        int first = indexOf(offset);
        if (first == lastOffsets.length || !file.retain()) {
            return Optional.empty();
        }
        int from = positions[first];
        int sizeBytes = Math.min(maxBytes, file.sizeBytes() - from);
        int firstBytes = positions[first + 1] - from;
        if (sizeBytes < firstBytes) {
            sizeBytes = minOneBatch ? firstBytes : 0;
        }
        FileSlice slice = new FileSlice(file, from, sizeBytes, firstBytes);
        if (sizeBytes == 0) {
            slice.close();
            return Optional.of(RecordSlice.EMPTY);
        }
        return Optional.of(slice);
    }

    private int indexOf(long offset) {
        int found = Arrays.binarySearch(lastOffsets, offset);
        return found >= 0 ? found : -found - 1;
    }

    /** Returns an exclusive upper bound on the offsets in a slice of this chunk. */
    public long endOf(RecordSlice slice) {
        if (!(slice instanceof FileSlice run)) {
            return endOffset();
        }
        int found = Arrays.binarySearch(positions, run.endPosition());
        int behind = found >= 0 ? found : -found - 1;
        return behind == 0 ? lastOffsets[0] : lastOffsets[Math.min(behind, lastOffsets.length) - 1] + 1;
    }

    /** Returns the leader epoch of the batch that contains an offset, or empty if the chunk was released. Blocks. */
    public OptionalInt epochAt(long offset) throws IOException {
        int index = indexOf(offset);
        if (index == lastOffsets.length || !file.retain()) {
            return OptionalInt.empty();
        }
        try {
            ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
            file.readFully(header, positions[index]);
            return OptionalInt.of(new RecordBatch().wrap(header, 0).leaderEpoch());
        } finally {
            file.release();
        }
    }

    /** Returns the first record from an offset on whose timestamp is at or after {@code timestampMs}. Blocks. */
    public Optional<TimestampOffset> offsetForTimestamp(long timestampMs, long fromOffset) throws IOException {
        if (!file.retain()) {
            throw new IOException("the records were evicted from the read cache during the lookup");
        }
        try {
            for (int index = indexOf(fromOffset); index < lastOffsets.length; index++) {
                ByteBuffer bytes = ByteBuffer.allocate(positions[index + 1] - positions[index]);
                file.readFully(bytes, positions[index]);
                RecordBatch batch = new RecordBatch().wrap(bytes, 0);
                Optional<TimestampOffset> found = batch.maxTimestampMs() < timestampMs
                        ? Optional.empty()
                        : offsetForTimestamp(batch, timestampMs, fromOffset);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        } finally {
            file.release();
        }
    }

    private static Optional<TimestampOffset> offsetForTimestamp(RecordBatch batch, long timestampMs, long fromOffset)
            throws IOException {
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                if (reader.timestampMs() >= timestampMs && reader.offset() >= fromOffset) {
                    return Optional.of(new TimestampOffset(reader.timestampMs(), reader.offset(), batch.leaderEpoch()));
                }
            }
            return Optional.empty();
        } catch (CorruptRecordException corrupt) {
            throw new IOException("the batch at offset " + batch.baseOffset() + " cannot be decompressed", corrupt);
        }
    }

    /** Deletes the file. Current readers can finish. */
    public void delete() throws IOException {
        file.detach();
        RecordDestruction.delete(file.path(), CACHED);
        file.release();
    }
}
