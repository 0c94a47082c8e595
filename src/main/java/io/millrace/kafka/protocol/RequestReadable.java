package io.millrace.kafka.protocol;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request's fields from its frame and bounds the memory that decoding allocates. Every field becomes a heap
 * object, so a request with more than {@link #MAX_FIELDS} fields is rejected, however small they are. It also bounds
 * decoding time: a guarded body is checked for colliding keys before its first long array is read.
 *
 * <p>Confined to the connection's event loop. Byte buffers and records remain slices of the frame.
 */
final class RequestReadable implements Readable {
    /** Enough for about 100,000 partitions in one fetch. Decodes to at most a few tens of megabytes. */
    static final int MAX_FIELDS = 1_000_000;

    private final ByteBuffer buffer;
    private int fieldsLeft;

    /** The last number read. Before an array, this is its element count. */
    private int lastNumber;

    /** The schema of a body whose keys must still be checked if it has a long array; otherwise null. */
    private @Nullable Schema guardedSchema;

    private int bodyPosition;

    RequestReadable(ByteBuffer buffer) {
        this(buffer, MAX_FIELDS);
    }

    private RequestReadable(ByteBuffer buffer, int fieldsLeft) {
        this.buffer = buffer;
        this.fieldsLeft = fieldsLeft;
    }

    /** Enables the key collision check for the body that starts here. It runs only if an array is long. */
    void enableCollisionCheck(Schema schema) {
        guardedSchema = schema;
        bodyPosition = buffer.position();
    }

    private ByteBuffer field() {
        if (--fieldsLeft < 0) {
            throw new MalformedRequestException("more than " + MAX_FIELDS + " fields in one request");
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
        lastNumber = field().getInt();
        return lastNumber;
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
        lastNumber = ByteUtils.readUnsignedVarint(field());
        return lastNumber;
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

    /**
     * Returns the remaining bytes, capped at the remaining field budget. The generated code checks an array's length
     * against this value before allocating it, and each element is at least one field.
     */
    @Override
    public int remaining() {
        if (lastNumber > HashCollisionGuard.HARMLESS_COUNT && guardedSchema != null) {
            HashCollisionGuard.check(guardedSchema, buffer.duplicate().position(bodyPosition));
            guardedSchema = null;
        }
        return Math.min(buffer.remaining(), fieldsLeft);
    }

    @Override
    public Readable slice() {
        return new RequestReadable(buffer.slice(), fieldsLeft);
    }
}
