package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.FileRangeReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A block of key hashes stored before a file's footer, where Parquet readers ignore it: 16 bytes per row, then the
 * count and a magic number. It maps keys to rows without a separate index. Not thread-safe.
 */
public final class KeyBlock {
    private static final int MAGIC = 0x4d4b4559;
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;
    private static final int HASH_BYTES = 2 * Long.BYTES;
    /** The footer length and the Parquet magic at the end of the file. */
    private static final int PARQUET_BYTES = 8;

    private static final int CHUNK_BYTES = 256 << 10;

    private long[] hashes = new long[32];
    private int size;

    /** Receives the hashes in row order. Both halves are 0 for a row without a key. */
    @FunctionalInterface
    public interface Sink {
        void accept(long row, long high, long low);
    }

    public void add(long high, long low) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        hashes[size++] = high;
        hashes[size++] = low;
    }

    /** Returns the serialized block and clears it. */
    public ByteBuffer drain() {
        ByteBuffer bytes = ByteBuffer.allocate(size * Long.BYTES + TRAILER_BYTES);
        for (int index = 0; index < size; index++) {
            bytes.putLong(hashes[index]);
        }
        bytes.putInt(size / 2).putInt(MAGIC);
        size = 0;
        return bytes.flip();
    }

    /** The block for a delete file: the keys whose last row in the data file is among the deleted ones. */
    public static ByteBuffer ofDeletedKeys(DataFile data, FileRangeReader parts, BitSet deleted) throws IOException {
        KeyTable keys = new KeyTable();
        read(data, parts, (row, high, low) -> {
            if ((high | low) == 0) {
                return;
            }
            boolean isDeleted = deleted.get(Math.toIntExact(row));
            int slot = isDeleted ? keys.findOrAdd(high, low, LatestRows.DELETED) : keys.find(high, low);
            if (slot >= 0) {
                keys.setCurrentRow(slot, isDeleted ? LatestRows.DELETED : row);
            }
        });
        KeyBlock block = new KeyBlock();
        keys.forEach(slot -> {
            if (keys.currentRow(slot) == LatestRows.DELETED) {
                block.add(keys.high(slot), keys.low(slot));
            }
        });
        return block.drain();
    }

    /** Reads a byte range of one file. */
    @FunctionalInterface
    private interface Source {
        ByteBuffer read(long position, int length) throws IOException;
    }

    /** Reads a file's block and passes its hashes to the sink. */
    public static void read(DataFile data, FileRangeReader parts, Sink sink) throws IOException {
        Source file = (position, length) -> parts.read(data.name(), position, length);
        long fileBytes = data.sizeBytes();
        int tailBytes = (int) Math.min(CHUNK_BYTES, fileBytes);
        ByteBuffer tail = file.read(fileBytes - tailBytes, tailBytes);
        int footerBytes = Integer.reverseBytes(tail.getInt(tail.limit() - PARQUET_BYTES));
        long end = fileBytes - PARQUET_BYTES - footerBytes;
        ByteBuffer trailer = readRange(file, tail, fileBytes, end - TRAILER_BYTES, TRAILER_BYTES);
        int count = trailer.getInt();
        if (trailer.getInt() != MAGIC) {
            throw new IOException("it has no key list");
        }
        long start = end - TRAILER_BYTES - (long) count * HASH_BYTES;
        int atOnce = CHUNK_BYTES / HASH_BYTES;
        for (int row = 0; row < count; row += atOnce) {
            int rows = Math.min(atOnce, count - row);
            ByteBuffer piece = readRange(file, tail, fileBytes, start + (long) row * HASH_BYTES, rows * HASH_BYTES);
            for (int index = 0; index < rows; index++) {
                sink.accept(row + index, piece.getLong(), piece.getLong());
            }
        }
    }

    /** Reads a byte range, from the already loaded tail of the file if possible. */
    private static ByteBuffer readRange(Source file, ByteBuffer tail, long fileBytes, long position, int length)
            throws IOException {
        long tailStart = fileBytes - tail.limit();
        return position >= tailStart ? tail.slice((int) (position - tailStart), length) : file.read(position, length);
    }
}
