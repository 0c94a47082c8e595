package io.millrace.feature.iceberg.parquet;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The bounds of integer, boolean and short decimal columns. */
final class NumberBounds implements Bounds {
    private final int width;
    private final boolean isDecimal;
    private long lowest = Long.MAX_VALUE;
    private long highest = Long.MIN_VALUE;

    NumberBounds(int width, boolean isDecimal) {
        this.width = width;
        this.isDecimal = isDecimal;
    }

    @Override
    public void look(ByteBuilder values, int count) {
        byte[] bytes = values.array();
        for (int index = 0; index < count; index++) {
            long value = width == Long.BYTES
                    ? ByteBuilder.longAt(bytes, index * Long.BYTES)
                    : width == Integer.BYTES ? ByteBuilder.intAt(bytes, index * Integer.BYTES) : bytes[index];
            lowest = Math.min(lowest, value);
            highest = Math.max(highest, value);
        }
    }

    @Override
    public void merge(Bounds other) {
        lowest = Math.min(lowest, ((NumberBounds) other).lowest);
        highest = Math.max(highest, ((NumberBounds) other).highest);
    }

    @Override
    public byte @Nullable [] lowest() {
        return lowest > highest ? null : plain(lowest);
    }

    @Override
    public byte @Nullable [] highest() {
        return lowest > highest ? null : plain(highest);
    }

    private @Nullable ByteBuffer single(long value) {
        if (lowest > highest) {
            return null;
        }
        return ByteBuffer.wrap(isDecimal ? BigInteger.valueOf(value).toByteArray() : plain(value));
    }

    private byte[] plain(long value) {
        byte[] bytes = new byte[width];
        for (int index = 0; index < width; index++) {
            bytes[index] = (byte) (value >>> (Byte.SIZE * index));
        }
        return bytes;
    }

    @Override
    public @Nullable ByteBuffer lower() {
        return single(lowest);
    }

    @Override
    public @Nullable ByteBuffer upper() {
        return single(highest);
    }
}
