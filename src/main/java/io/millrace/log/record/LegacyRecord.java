package io.millrace.log.record;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One record in message format v0 or v1, as stored. Immutable except for its buffers.
 *
 * @param timestampMs -1 in format v0
 */
record LegacyRecord(
        long offset,
        int magic,
        int attributes,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value) {
    private static final int CRC_BYTES = 4;

    /** Parses the bytes that follow the offset and size fields. */
    static LegacyRecord parse(long offset, ByteBuffer bytes) throws CorruptRecordException {
        ByteBuffer source = bytes.duplicate().position(bytes.position() + CRC_BYTES);
        int magic = source.get();
        int attributes = source.get();
        if (magic != 0 && magic != 1) {
            throw new CorruptRecordException("a legacy record has invalid magic " + magic);
        }
        if (magic == 1 && source.remaining() < Long.BYTES) {
            throw new CorruptRecordException("a record is too short to contain a timestamp");
        }
        long timestampMs = magic == 1 ? source.getLong() : RecordBatch.NO_TIMESTAMP;
        return new LegacyRecord(offset, magic, attributes, timestampMs, field(source), field(source));
    }

    private static @Nullable ByteBuffer field(ByteBuffer source) throws CorruptRecordException {
        int length = source.remaining() < Integer.BYTES ? Integer.MIN_VALUE : source.getInt();
        if (length < -1 || length > source.remaining()) {
            throw new CorruptRecordException("a record has a field with invalid length " + length);
        }
        if (length < 0) {
            return null;
        }
        ByteBuffer field = source.slice(source.position(), length);
        source.position(source.position() + length);
        return field;
    }

    int compressionId() {
        return attributes & RecordBatch.COMPRESSION_MASK;
    }

    boolean isLogAppendTime() {
        return magic == 1 && (attributes & RecordBatch.LOG_APPEND_TIME_FLAG) != 0;
    }
}
