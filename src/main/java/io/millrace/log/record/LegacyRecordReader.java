package io.millrace.log.record;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the records of one entry in message format v0 or v1, which Kafka wrote before 0.11 and still reads. An entry is
 * a single record, or a wrapper record whose value holds compressed records. The cursor holds one record in memory.
 *
 * <pre>
 *  offset int64 · size int32 · crc int32 · magic int8 · attributes int8 · timestamp int64 (format 1) ·
 *  key length int32 (-1: null), key · value length int32, value
 * </pre>
 *
 * In format v1 the inner offsets are relative to the first record, and the wrapper has the offset of the last.
 * Not thread-safe; {@link #key} and {@link #value} are valid until the next call of {@link #next}.
 */
public final class LegacyRecordReader implements AutoCloseable {
    /** The size of an entry's offset and size fields, which the size excludes. */
    public static final int OVERHEAD_BYTES = 12;

    /** The prefix of an entry, in any format, that contains its size and magic byte. */
    public static final int PREFIX_BYTES = 17;

    private static final int MIN_SIZE_BYTES = 14;
    private static final int SIZE_AT = 8;
    private static final int CRC_AT = 12;
    private static final int MAGIC_AT = 16;
    private static final int LZ4_FLAGS_AT = 4;

    private final LegacyRecord entry;
    private final Compression compression;
    /** The offset of the first compressed record, if the inner offsets are relative to it. */
    private final long baseOffset;

    private final @Nullable DataInputStream inner;
    private @Nullable LegacyRecord current;

    private LegacyRecordReader(
            LegacyRecord entry, Compression compression, long baseOffset, @Nullable DataInputStream inner) {
        this.entry = entry;
        this.compression = compression;
        this.baseOffset = baseOffset;
        this.inner = inner;
    }

    /**
     * Returns the total size of the entry at {@code at}, of which at least 17 bytes must be available. Returns empty if
     * it is not a legacy entry.
     */
    public static Optional<Integer> sizeOf(ByteBuffer bytes, int at, long remaining) {
        long sizeBytes = OVERHEAD_BYTES + (long) bytes.getInt(at + SIZE_AT);
        byte magic = bytes.get(at + MAGIC_AT);
        return (magic == 0 || magic == 1)
                        && sizeBytes >= OVERHEAD_BYTES + MIN_SIZE_BYTES
                        && sizeBytes <= Math.min(remaining, Integer.MAX_VALUE)
                ? Optional.of((int) sizeBytes)
                : Optional.empty();
    }

    /**
     * Opens one complete entry, whose bytes must not change until the reader is closed.
     *
     * @throws CorruptRecordException if the checksum does not match or the entry is malformed
     */
    public static LegacyRecordReader open(ByteBuffer bytes) throws CorruptRecordException {
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(bytes.position() + MAGIC_AT, bytes.remaining() - MAGIC_AT));
        int stored = bytes.getInt(bytes.position() + CRC_AT);
        if ((int) crc.getValue() != stored) {
            throw new CorruptRecordException("the checksum does not match");
        }
        LegacyRecord entry = LegacyRecord.parse(
                bytes.getLong(bytes.position()),
                bytes.slice(bytes.position() + OVERHEAD_BYTES, bytes.remaining() - OVERHEAD_BYTES));
        Compression compression = Compression.ofId(entry.compressionId())
                .orElseThrow(() -> new CorruptRecordException("unknown compression type ID " + entry.compressionId()));
        if (compression == Compression.NONE) {
            return new LegacyRecordReader(entry, compression, 0, null);
        }
        long baseOffset =
                entry.magic() == 0 || entry.offset() == 0 ? 0 : entry.offset() - lastInnerOffset(entry, compression);
        if (baseOffset < 0) {
            throw new CorruptRecordException(
                    "the compressed records extend past their wrapper record's offset " + entry.offset());
        }
        return new LegacyRecordReader(entry, compression, baseOffset, decompress(entry, compression));
    }

    private static long lastInnerOffset(LegacyRecord entry, Compression compression) throws CorruptRecordException {
        long last = -1;
        try (LegacyRecordReader within =
                new LegacyRecordReader(entry, compression, 0, decompress(entry, compression))) {
            while (within.next()) {
                last = within.offset();
            }
        }
        if (last < 0) {
            throw new CorruptRecordException("a compressed wrapper record contains no records");
        }
        return last;
    }

    private static DataInputStream decompress(LegacyRecord entry, Compression compression)
            throws CorruptRecordException {
        ByteBuffer value = entry.value();
        if (value == null) {
            throw new CorruptRecordException("a compressed wrapper record has a null value");
        }
        ByteBuffer records = compression == Compression.LZ4 && entry.magic() == 0 ? withFixedChecksum(value) : value;
        try {
            return new DataInputStream(compression.decompress(records.duplicate()));
        } catch (IOException badFrame) {
            throw new CorruptRecordException("cannot decompress " + compression + " records: " + badFrame, badFrame);
        }
    }

    /** In format v0, the checksum of an LZ4 frame header wrongly covers four extra bytes. */
    private static ByteBuffer withFixedChecksum(ByteBuffer frame) throws CorruptRecordException {
        ByteBuffer copy =
                ByteBuffer.allocate(frame.remaining()).put(frame.duplicate()).flip();
        try {
            Lz4Codec.correctHeader(copy, LZ4_FLAGS_AT);
            return copy;
        } catch (IndexOutOfBoundsException tooShort) {
            throw new CorruptRecordException("the LZ4 frame header is truncated", tooShort);
        }
    }

    /** Moves to the next record. Returns false after the last one. */
    public boolean next() throws CorruptRecordException {
        if (inner == null) {
            boolean first = current == null;
            current = entry;
            return first;
        }
        LegacyRecord next = read(inner);
        current = next;
        return next != null;
    }

    private @Nullable LegacyRecord read(DataInputStream source) throws CorruptRecordException {
        try {
            int first = source.read();
            if (first < 0) {
                return null;
            }
            byte[] head = new byte[OVERHEAD_BYTES];
            head[0] = (byte) first;
            source.readFully(head, 1, OVERHEAD_BYTES - 1);
            ByteBuffer overhead = ByteBuffer.wrap(head);
            int sizeBytes = overhead.getInt(SIZE_AT);
            if (sizeBytes < MIN_SIZE_BYTES || sizeBytes > RecordReader.MAX_RECORD_BYTES) {
                throw new CorruptRecordException("a compressed record has an invalid size of " + sizeBytes + " bytes");
            }
            byte[] record = source.readNBytes(sizeBytes);
            if (record.length < sizeBytes) {
                throw new EOFException("unexpected end of data");
            }
            LegacyRecord found = LegacyRecord.parse(overhead.getLong(0), ByteBuffer.wrap(record));
            if (found.compressionId() != Compression.NONE.id()) {
                throw new CorruptRecordException("nested compression is not allowed");
            }
            return found;
        } catch (IOException badFrame) {
            throw new CorruptRecordException("cannot decompress records: " + badFrame, badFrame);
        }
    }

    private LegacyRecord current() {
        LegacyRecord record = current;
        if (record == null) {
            throw new IllegalStateException("next() has not been called");
        }
        return record;
    }

    /** How the entry is compressed. */
    public Compression compression() {
        return compression;
    }

    /** Format of the entry: 0 or 1. */
    public int magic() {
        return entry.magic();
    }

    /** Whether the broker has set the timestamps. */
    public boolean isLogAppendTime() {
        return entry.isLogAppendTime();
    }

    public long offset() {
        return baseOffset + current().offset();
    }

    /** -1 in format 0. */
    public long timestampMs() {
        return entry.isLogAppendTime() ? entry.timestampMs() : current().timestampMs();
    }

    public @Nullable ByteBuffer key() {
        return current().key();
    }

    public @Nullable ByteBuffer value() {
        return current().value();
    }

    @Override
    public void close() {
        try {
            if (inner != null) {
                inner.close();
            }
        } catch (IOException impossible) {
            throw new IllegalStateException("closing an in-memory reader failed", impossible);
        }
    }
}
