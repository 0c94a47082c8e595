package io.millrace.coordinator.group.event;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Bytes that the coordinator relays without interpreting them: the subscriptions and assignments of the classic
 * protocol. Immutable; compared by content.
 */
public final class OpaqueBytes {
    public static final OpaqueBytes EMPTY = new OpaqueBytes(new byte[0]);

    private final byte[] bytes;

    private OpaqueBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Wraps the array without copying. The caller must not modify it afterwards. */
    public static OpaqueBytes of(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new OpaqueBytes(bytes);
    }

    /** Returns the backing array, which must not be modified. */
    public byte[] array() {
        return bytes;
    }

    /** Returns a buffer for reading the bytes. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    public int sizeBytes() {
        return bytes.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OpaqueBytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
