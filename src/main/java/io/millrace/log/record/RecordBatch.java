package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A reusable view of one record batch (magic 2) in a buffer. Nothing is copied or allocated per batch or record.
 *
 * <p>Not thread-safe. The layout is Kafka's, with sizes in bytes: base offset 8, batch length 4, partition leader epoch
 * 4, magic 1, CRC32C 4 (of everything after it), attributes 2, last offset delta 4, base timestamp 8, max timestamp 8,
 * producer ID 8, producer epoch 2, base sequence 4, record count 4, records. Attributes: bits 0-2 compression, 3 log
 * append time, 4 transactional, 5 control, 6 base timestamp is a delete horizon (KIP-534).
 *
 * <p>The view does not validate the header. For untrusted input, first compare {@link #sizeBytes} with the available
 * bytes and call {@link #crcIsValid}.
 */
public final class RecordBatch {
    /** The size of the base offset and length fields, which the length excludes. */
    public static final int LOG_OVERHEAD_BYTES = 12;
    /** Size of a batch without records. */
    public static final int HEADER_BYTES = 61;
    /** The only format that is written or accepted. */
    public static final byte MAGIC = 2;
    /** Producer id of a batch that is not idempotent. */
    public static final long NO_PRODUCER_ID = -1;
    /** Producer epoch of a batch that is not idempotent. */
    public static final short NO_PRODUCER_EPOCH = -1;
    /** Base sequence of a batch that is not idempotent, or that a coordinator wrote. */
    public static final int NO_SEQUENCE = -1;
    /** Max timestamp of a batch without timestamps. */
    public static final long NO_TIMESTAMP = -1;
    /** Leader epoch of a batch to which no leader has assigned one. */
    public static final int NO_LEADER_EPOCH = -1;

    static final int LENGTH_AT = 8;
    static final int LEADER_EPOCH_AT = 12;
    static final int MAGIC_AT = 16;
    static final int CRC_AT = 17;
    static final int ATTRIBUTES_AT = 21;
    static final int LAST_OFFSET_DELTA_AT = 23;
    static final int BASE_TIMESTAMP_AT = 27;
    static final int MAX_TIMESTAMP_AT = 35;
    static final int PRODUCER_ID_AT = 43;
    static final int PRODUCER_EPOCH_AT = 51;
    static final int BASE_SEQUENCE_AT = 53;
    static final int RECORD_COUNT_AT = 57;

    static final int COMPRESSION_MASK = 0x07;
    static final int LOG_APPEND_TIME_FLAG = 0x08;
    static final int TRANSACTIONAL_FLAG = 0x10;
    static final int CONTROL_FLAG = 0x20;
    static final int DELETE_HORIZON_FLAG = 0x40;

    private static final ByteBuffer EMPTY_BUFFER = ByteBuffer.allocate(0);

    private final CRC32C crc = new CRC32C();
    private ByteBuffer buffer = EMPTY_BUFFER;
    private int start;
    /**
     * A duplicate of {@code windowOf}, so that computing a checksum leaves the caller's position and limit unchanged.
     */
    private ByteBuffer window = EMPTY_BUFFER;

    private @Nullable ByteBuffer windowOf;

    /**
     * Points this view at the batch that starts at {@code position} (absolute; the buffer's own position is ignored).
     * The first {@link #HEADER_BYTES} must be below the buffer's limit.
     */
    public RecordBatch wrap(ByteBuffer buffer, int position) {
        this.buffer = buffer;
        this.start = position;
        return this;
    }

    /** Drops the references to the buffer, which a long-lived view would otherwise keep on the heap. */
    public void clear() {
        buffer = EMPTY_BUFFER;
        window = EMPTY_BUFFER;
        windowOf = null;
    }

    /** Returns the underlying buffer. */
    ByteBuffer buffer() {
        return buffer;
    }

    /** Returns a view of the buffer whose position and limit enclose the batch. */
    public ByteBuffer bytes() {
        ByteBuffer bytes = buffer.duplicate();
        bytes.clear().position(start).limit(start + sizeBytes());
        return bytes;
    }

    /** Where the batch starts in {@link #buffer}. */
    int start() {
        return start;
    }

    public long baseOffset() {
        return buffer.getLong(start);
    }

    /** Sets the base offset, which the checksum does not cover. */
    public void baseOffset(long baseOffset) {
        buffer.putLong(start, baseOffset);
    }

    /**
     * Returns the total size of the batch, including the log overhead. Less than {@link #HEADER_BYTES} if the length
     * field is invalid.
     */
    public int sizeBytes() {
        return LOG_OVERHEAD_BYTES + buffer.getInt(start + LENGTH_AT);
    }

    public int leaderEpoch() {
        return buffer.getInt(start + LEADER_EPOCH_AT);
    }

    /** Sets the partition leader epoch, which the checksum does not cover. */
    public void leaderEpoch(int leaderEpoch) {
        buffer.putInt(start + LEADER_EPOCH_AT, leaderEpoch);
    }

    public byte magic() {
        return buffer.get(start + MAGIC_AT);
    }

    /** Returns the checksum stored in the header. */
    public int crc() {
        return buffer.getInt(start + CRC_AT);
    }

    /** Computes the checksum. The whole batch must be within the buffer's capacity. */
    @SuppressWarnings("ReferenceEquality") // Buffers with equal content are still distinct memory.
    public int computeCrc() {
        if (windowOf != buffer) {
            window = buffer.duplicate();
            windowOf = buffer;
        }
        window.clear().position(start + ATTRIBUTES_AT).limit(start + sizeBytes());
        crc.reset();
        crc.update(window);
        return (int) crc.getValue();
    }

    public boolean crcIsValid() {
        return sizeBytes() >= HEADER_BYTES && crc() == computeCrc();
    }

    public short attributes() {
        return buffer.getShort(start + ATTRIBUTES_AT);
    }

    /** Returns the codec ID for {@link Compression#ofId}. */
    public int compressionId() {
        return attributes() & COMPRESSION_MASK;
    }

    /** Whether timestamps are the broker's (LogAppendTime): then every record has the max timestamp. */
    public boolean isLogAppendTime() {
        return (attributes() & LOG_APPEND_TIME_FLAG) != 0;
    }

    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_FLAG) != 0;
    }

    public boolean isControl() {
        return (attributes() & CONTROL_FLAG) != 0;
    }

    public boolean hasDeleteHorizon() {
        return (attributes() & DELETE_HORIZON_FLAG) != 0;
    }

    /** Time from which compaction may drop the batch's tombstones or marker; {@link #NO_TIMESTAMP} when not set. */
    public long deleteHorizonMs() {
        return hasDeleteHorizon() ? baseTimestampMs() : NO_TIMESTAMP;
    }

    public int lastOffsetDelta() {
        return buffer.getInt(start + LAST_OFFSET_DELTA_AT);
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** Returns the offset after the batch. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** Returns the timestamp that the records' deltas are relative to. */
    public long baseTimestampMs() {
        return buffer.getLong(start + BASE_TIMESTAMP_AT);
    }

    public long maxTimestampMs() {
        return buffer.getLong(start + MAX_TIMESTAMP_AT);
    }

    /** Sets the timestamp type and max timestamp, and updates the checksum if either changed. */
    public void setMaxTimestamp(boolean logAppendTime, long maxTimestampMs) {
        if (isLogAppendTime() == logAppendTime && maxTimestampMs() == maxTimestampMs) {
            return;
        }
        int attributes = logAppendTime ? attributes() | LOG_APPEND_TIME_FLAG : attributes() & ~LOG_APPEND_TIME_FLAG;
        buffer.putShort(start + ATTRIBUTES_AT, (short) attributes);
        buffer.putLong(start + MAX_TIMESTAMP_AT, maxTimestampMs);
        buffer.putInt(start + CRC_AT, computeCrc());
    }

    public long producerId() {
        return buffer.getLong(start + PRODUCER_ID_AT);
    }

    /** Returns whether the batch at {@code start} has a producer ID, without creating a view. */
    public static boolean hasProducerId(ByteBuffer buffer, int start) {
        return buffer.getLong(start + PRODUCER_ID_AT) > NO_PRODUCER_ID;
    }

    public boolean hasProducerId() {
        return producerId() > NO_PRODUCER_ID;
    }

    public short producerEpoch() {
        return buffer.getShort(start + PRODUCER_EPOCH_AT);
    }

    public int baseSequence() {
        return buffer.getInt(start + BASE_SEQUENCE_AT);
    }

    /** Returns the sequence of the last record. Sequences wrap around to 0 after {@link Integer#MAX_VALUE}. */
    public int lastSequence() {
        int baseSequence = baseSequence();
        return baseSequence == NO_SEQUENCE ? NO_SEQUENCE : addSequence(baseSequence, lastOffsetDelta());
    }

    /** Returns the sequence {@code count} records after {@code sequence}. */
    public static int addSequence(int sequence, int count) {
        return sequence > Integer.MAX_VALUE - count ? count - (Integer.MAX_VALUE - sequence) - 1 : sequence + count;
    }

    /** The sequence {@code count} records before {@code sequence}; the inverse of {@link #addSequence}. */
    public static int subtractSequence(int sequence, int count) {
        return sequence < count ? Integer.MAX_VALUE - (count - sequence) + 1 : sequence - count;
    }

    public int recordCount() {
        return buffer.getInt(start + RECORD_COUNT_AT);
    }
}
