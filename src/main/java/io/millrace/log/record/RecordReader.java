package io.millrace.log.record;

import io.millrace.common.Varint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the records of one batch. It decompresses incrementally and holds one record or a few kilobytes in memory.
 *
 * <p>Not thread-safe. {@link #key}, {@link #value} and {@link #headers} are views that are valid until the next call to
 * {@link #next}. Record layout: length varint, attributes 1, timestamp delta varlong, offset delta varint, key length
 * varint (-1: null) and key, value likewise, header count varint, headers (key length, key, value length, value).
 */
public final class RecordReader implements AutoCloseable {
    /**
     * The maximum size of one record in a compressed batch. A few kilobytes can decompress to any size, and growing the
     * buffer takes twice the record size, so the limit is also capped at a fraction of the heap.
     */
    public static final int MAX_RECORD_BYTES =
            (int) Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** The most headers that a caller should decode. One takes two bytes in a record, and hundreds as objects and their copies. */
    public static final long MAX_DECODED_HEADERS = Runtime.getRuntime().maxMemory() / 2048;

    static final IntPredicate ANY_SIZE = bytes -> true;

    private static final int WINDOW_BYTES = 2048;
    private static final int NAME_SLOTS = 64;
    private static final int MAX_KEPT_NAME_BYTES = 128;

    private final long baseOffset;
    private final long baseTimestampMs;
    private final long maxTimestampMs;
    private final boolean logAppendTime;
    private final int recordCount;
    private final int maxRecordBytes;
    private final boolean strict;
    /** Null for uncompressed records, which are read in place. */
    private final @Nullable InputStream input;

    private ByteBuffer bytes;
    private final Field key = new Field();
    private final Field value = new Field();

    /** The index of the next byte to parse. A field is cheaper than the position of {@link #bytes}. */
    private int at;

    private int recordEnd;
    private int recordsRead;

    private long offset;
    private long timestampMs;

    private int headersAt;
    private @Nullable String @Nullable [] names;

    private RecordReader(
            RecordBatch batch, int maxRecordBytes, boolean strict, @Nullable InputStream input, ByteBuffer bytes) {
        this.baseOffset = batch.baseOffset();
        this.baseTimestampMs = batch.baseTimestampMs();
        this.maxTimestampMs = batch.maxTimestampMs();
        this.logAppendTime = batch.isLogAppendTime();
        this.recordCount = batch.recordCount();
        this.maxRecordBytes = maxRecordBytes;
        this.strict = strict;
        this.input = input;
        this.bytes = bytes;

        this.recordEnd = bytes.position();
    }

    /**
     * Opens a reader before the first record of {@code batch}, whose bytes must not change until the reader is closed.
     */
    public static RecordReader open(RecordBatch batch) throws CorruptRecordException {
        return open(batch, MAX_RECORD_BYTES, false);
    }

    /** Opens a produced batch. Also rejects varints that overflow, and records that decompress beyond the limit. */
    static RecordReader openStrict(RecordBatch batch, int maxRecordBytes) throws CorruptRecordException {
        return open(batch, maxRecordBytes, true);
    }

    private static RecordReader open(RecordBatch batch, int maxRecordBytes, boolean strict)
            throws CorruptRecordException {
        int from = batch.start() + RecordBatch.HEADER_BYTES;
        int to = batch.start() + batch.sizeBytes();
        if (to < from || to > batch.buffer().capacity()) {
            throw new CorruptRecordException("a batch of " + batch.sizeBytes() + " bytes does not fit in its buffer");
        }
        ByteBuffer records = batch.buffer().duplicate();
        records.clear().position(from).limit(to);
        Compression compression = Compression.ofId(batch.compressionId())
                .orElseThrow(() -> new CorruptRecordException("unknown compression type ID " + batch.compressionId()));
        if (compression == Compression.NONE || batch.recordCount() == 0) {
            return new RecordReader(batch, maxRecordBytes, strict, null, records);
        }
        try {
            InputStream input = compression.decompress(records);
            return new RecordReader(
                    batch,
                    maxRecordBytes,
                    strict,
                    input,
                    ByteBuffer.allocate(WINDOW_BYTES).limit(0));
        } catch (IOException badFrame) {
            throw new CorruptRecordException("cannot decompress " + compression + " records: " + badFrame, badFrame);
        }
    }

    /**
     * Moves to the next record.
     *
     * @return false after the last one
     * @throws CorruptRecordException if a record is malformed or the record count does not match the header
     */
    public boolean next() throws CorruptRecordException {
        return next(ANY_SIZE);
    }

    /** Like {@link #next()}, but also ends if the size of the record is declined, before it is decompressed. */
    boolean next(IntPredicate admits) throws CorruptRecordException {
        if (recordsRead >= recordCount) {
            requireNothingLeft();
            return false;
        }
        at = recordEnd;
        require(Varint.MAX_INT_BYTES);
        int length = readInt();
        if (input != null && length > maxRecordBytes) {
            throw new CorruptRecordException(
                    "record " + recordsRead + " decompresses to " + length + " bytes, but the limit is "
                            + maxRecordBytes + " (max.decompressed.message.bytes, or 1/8 of the heap)");
        }
        if (!admits.test(length)) {
            return false;
        }
        if (length < 0 || !require(length)) {
            throw new CorruptRecordException("record " + recordsRead + " is truncated or has invalid length " + length);
        }
        recordEnd = at + length;
        recordsRead++;
        parse();
        return true;
    }

    /** Returns the heap that holds decompressed records. It is as large as the largest one so far. */
    int decompressedBytes() {
        return input == null ? 0 : bytes.capacity();
    }

    private void requireNothingLeft() throws CorruptRecordException {
        try {
            if (recordEnd < bytes.limit() || (input != null && input.read() >= 0)) {
                throw new CorruptRecordException(
                        "the batch has trailing bytes after the last of its " + recordCount + " records");
            }
        } catch (IOException badFrame) {
            throw new CorruptRecordException("cannot decompress records: " + badFrame, badFrame);
        }
    }

    /** Returns whether this many bytes follow the position, after decompressing more if necessary. */
    private boolean require(int length) throws CorruptRecordException {
        return bytes.limit() - at >= length || (input != null && fill(input, length));
    }

    private boolean fill(InputStream source, int length) throws CorruptRecordException {
        int filled = bytes.position(at).compact().position();
        at = 0;
        try {
            for (int count = 0; count >= 0 && filled < length; filled += Math.max(count, 0)) {
                // Grow with the actual data, not with the declared length.
                if (filled == bytes.capacity()) {
                    grow((int) Math.min(length, 2L * filled));
                }
                count = source.read(bytes.array(), filled, bytes.capacity() - filled);
            }
        } catch (IOException badFrame) {
            throw new CorruptRecordException(
                    "record " + recordsRead + " cannot be decompressed: " + badFrame, badFrame);
        }
        bytes.clear().limit(filled);
        return filled >= length;
    }

    private void grow(int capacityBytes) {
        bytes = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), capacityBytes));
        key.view = null;
        value.view = null;
    }

    private void parse() throws CorruptRecordException {
        if (at == recordEnd) {
            throw new CorruptRecordException("record " + (recordsRead - 1) + " is empty");
        }
        at++; // Attributes: none are defined.
        long timestampDelta = readLong();
        timestampMs = logAppendTime ? maxTimestampMs : baseTimestampMs + timestampDelta;
        offset = baseOffset + readInt();
        key.parse();
        value.parse();
        headersAt = at;
        if (headersAt >= recordEnd) {
            throw new CorruptRecordException("record " + (recordsRead - 1) + " exceeds its declared length");
        }
    }

    /** Moves past a field and returns its length. {@code minLength} is -1 if the field may be null. */
    private int skipField(int minLength) throws CorruptRecordException {
        int length = readInt();
        if (length < minLength || Math.max(length, 0) > recordEnd - at) {
            throw new CorruptRecordException(
                    "record " + (recordsRead - 1) + " has a key, value or header with invalid length " + length);
        }
        at += Math.max(length, 0);
        return length;
    }

    /** Five bytes hold 35 bits. The Java consumer drops the highest three, but librdkafka does not, so a producer may not set them. */
    private int readInt() throws CorruptRecordException {
        long zigzag = readZigzag(Varint.MAX_INT_BYTES);
        if (strict && zigzag >>> Integer.SIZE != 0) {
            throw new CorruptRecordException("a varint in a record exceeds 32 bits");
        }
        return (int) Varint.fromZigzag(zigzag & 0xffffffffL);
    }

    private long readLong() throws CorruptRecordException {
        return Varint.fromZigzag(readZigzag(Varint.MAX_LONG_BYTES));
    }

    /** Nearly all values have one or two bytes, which need no loop. */
    private long readZigzag(int maxBytes) throws CorruptRecordException {
        int first = nextByte();
        if (first >= 0) {
            return first;
        }
        int last = nextByte();
        long zigzag = (first & 0x7f) | ((last & 0x7f) << 7);
        for (int count = 2; last < 0; count++) {
            if (count == maxBytes) {
                throw new CorruptRecordException("a varint in a record is longer than " + maxBytes + " bytes");
            }
            last = nextByte();
            zigzag |= (long) (last & 0x7f) << (7 * count);
        }
        return zigzag;
    }

    private byte nextByte() throws CorruptRecordException {
        if (at >= bytes.limit()) {
            throw new CorruptRecordException("a record is truncated in the middle of a varint");
        }
        return bytes.get(at++);
    }

    /** The key or value of the current record. Its view is set on first use, because validation needs none. */
    private final class Field {
        private @Nullable ByteBuffer view;
        private int length = -1;
        private int end;
        private boolean viewed;

        void parse() throws CorruptRecordException {
            length = skipField(-1);
            end = at;
            viewed = false;
        }

        @Nullable
        ByteBuffer view() {
            if (length < 0) {
                return null;
            }
            if (!viewed) {
                view = (view == null ? bytes.duplicate() : view).limit(end).position(end - length);
                viewed = true;
            }
            return view;
        }
    }

    public long offset() {
        return offset;
    }

    public long timestampMs() {
        return timestampMs;
    }

    public @Nullable ByteBuffer key() {
        return key.view();
    }

    public @Nullable ByteBuffer value() {
        return value.view();
    }

    /** The headers in their encoded form, their count included; for copying a record as it is. */
    ByteBuffer encodedHeaders() {
        ByteBuffer headers = bytes.duplicate();
        headers.limit(recordEnd).position(headersAt);
        return headers;
    }

    /** Checks that the headers are well-formed and end where the record does. Allocates nothing. */
    void validateHeaders() throws CorruptRecordException {
        for (int count = headerCount(); count > 0; count--) {
            skipField(0);
            skipField(-1);
        }
        if (at != recordEnd) {
            throw new CorruptRecordException("record " + (recordsRead - 1) + " does not have its declared length");
        }
    }

    /** Decodes the headers. */
    public List<RecordHeader> headers() throws CorruptRecordException {
        return lastHeaders(Integer.MAX_VALUE, false);
    }

    /** Like {@link #headers}, but the values stay valid. */
    public List<RecordHeader> copyHeaders() throws CorruptRecordException {
        return lastHeaders(Integer.MAX_VALUE, true);
    }

    /** Like {@link #copyHeaders()}, but shares those that an earlier record had. */
    public List<RecordHeader> copyHeaders(RepeatedHeaders earlier) throws CorruptRecordException {
        int count = headerCount();
        List<RecordHeader> headers = new ArrayList<>(Math.min(count, 16));
        for (int position = count - 1; position >= 0; position--) {
            int start = at;
            at += earlier.match(position, bytes, start, recordEnd);
            if (at > start) {
                headers.add(earlier.at(position));
            } else {
                headers.add(finishHeader(skipField(0), true));
                earlier.put(position, headers.getLast(), bytes, start, at);
            }
        }
        return headers;
    }

    /** Copies at most this many headers, from the end. */
    public List<RecordHeader> lastHeaders(int max) throws CorruptRecordException {
        return lastHeaders(max, true);
    }

    private List<RecordHeader> lastHeaders(int max, boolean copy) throws CorruptRecordException {
        int count = headerCount();
        for (; count > max; count--) {
            skipField(0);
            skipField(-1);
        }
        List<RecordHeader> headers = new ArrayList<>(Math.min(count, 16));
        for (int index = 0; index < count; index++) {
            headers.add(finishHeader(skipField(0), copy));
        }
        return headers;
    }

    /** Decodes at most this many of the headers whose names start with an ASCII prefix. Allocates nothing for the others. */
    public List<RecordHeader> headersStartingWith(String prefix, int max) throws CorruptRecordException {
        List<RecordHeader> headers = List.of();
        for (int count = headerCount(); count > 0 && headers.size() < max; count--) {
            int length = skipField(0);
            if (length >= prefix.length() && startsWith(at - length, prefix)) {
                headers = headers.isEmpty() ? new ArrayList<>() : headers;
                headers.add(finishHeader(length, false));
            } else {
                skipField(-1);
            }
        }
        return headers;
    }

    private boolean startsWith(int position, String prefix) {
        for (int index = 0; index < prefix.length(); index++) {
            if (bytes.get(position + index) != prefix.charAt(index)) {
                return false;
            }
        }
        return true;
    }

    /** Decodes the header whose name has just been passed. */
    private RecordHeader finishHeader(int nameLength, boolean copy) throws CorruptRecordException {
        String name = nameAt(at - nameLength, nameLength);
        int length = skipField(-1);
        if (length < 0 || !copy) {
            return new RecordHeader(name, length < 0 ? null : bytes.slice(at - length, length));
        }
        byte[] value = new byte[length];
        bytes.get(at - length, value);
        return new RecordHeader(name, ByteBuffer.wrap(value));
    }

    /** The records of a batch mostly have the same header names, so an ASCII name is decoded once. */
    private String nameAt(int position, int length) {
        if (length == 0) {
            return "";
        }
        names = names == null ? new String[NAME_SLOTS] : names;
        int slot = (length * 31 + bytes.get(position + length - 1) + bytes.get(position + length / 2) * 7)
                & (NAME_SLOTS - 1);
        String name = names[slot];
        if (name == null || name.length() != length || !startsWith(position, name)) {
            byte[] encoded = new byte[length];
            bytes.get(position, encoded);
            name = new String(encoded, StandardCharsets.UTF_8);
            names[slot] = length <= MAX_KEPT_NAME_BYTES ? name : null;
        }
        return name;
    }

    /** Returns the encoded size of the headers. */
    public int headerBytes() {
        return recordEnd - headersAt;
    }

    /** Returns the number of headers without decoding them. */
    public int headerCount() throws CorruptRecordException {
        at = headersAt;
        int count = readInt();
        if (count < 0 || count > recordEnd - at) {
            throw new CorruptRecordException("record " + (recordsRead - 1) + " has invalid header count " + count);
        }
        return count;
    }

    @Override
    public void close() {
        if (input == null) {
            return;
        }
        try {
            input.close();
        } catch (IOException impossible) {
            throw new IllegalStateException("closing an in-memory reader failed", impossible);
        }
    }
}
