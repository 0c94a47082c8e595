package io.millrace.kafka.protocol;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Reads a request's fields from its frame and bounds the memory that decoding allocates. Every field becomes a heap
 * object, so a request with more than {@link #MAX_FIELDS} fields is rejected, however small they are.
 *
 * <p>Confined to the connection's event loop. Byte buffers and records remain slices of the frame.
 */
final class RequestReadable implements Readable {
    /** Enough for about 100,000 partitions in one fetch. Decodes to at most a few tens of megabytes. */
    static final int MAX_FIELDS = 1_000_000;

    private final ByteBuffer buffer;
    private int fieldsLeft;

    /** Thrown when a request has more than {@link #MAX_FIELDS} fields. */
    static final class TooManyFieldsException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    RequestReadable(ByteBuffer buffer) {
        this(buffer, MAX_FIELDS);
    }

    private RequestReadable(ByteBuffer buffer, int fieldsLeft) {
        this.buffer = buffer;
        this.fieldsLeft = fieldsLeft;
    }

    private ByteBuffer field() {
        if (--fieldsLeft < 0) {
            throw new TooManyFieldsException();
        }
        return buffer;
    }

    @Override
    public byte readByte() {
        return field().get();
    }

    @Override
    public short readShort() {
        return field().getShort();
    }

    @Override
    public int readInt() {
        return field().getInt();
    }

    @Override
    public long readLong() {
        return field().getLong();
    }

    @Override
    public double readDouble() {
        return field().getDouble();
    }

    @Override
    public int readUnsignedVarint() {
        return ByteUtils.readUnsignedVarint(field());
    }

    @Override
    public int readVarint() {
        return ByteUtils.readVarint(field());
    }

    @Override
    public long readVarlong() {
        return ByteUtils.readVarlong(field());
    }

    @Override
    public byte[] readArray(int sizeBytes) {
        checkSize(sizeBytes);
        byte[] bytes = new byte[sizeBytes];
        field().get(bytes);
        return bytes;
    }

    @Override
    public ByteBuffer readByteBuffer(int sizeBytes) {
        checkSize(sizeBytes);
        ByteBuffer slice = field().slice().limit(sizeBytes);
        buffer.position(buffer.position() + sizeBytes);
        return slice;
    }

    private void checkSize(int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
    }

    @Override
    public int remaining() {
        return buffer.remaining();
    }

    @Override
    public Readable slice() {
        return new RequestReadable(buffer.slice(), fieldsLeft);
    }
}
