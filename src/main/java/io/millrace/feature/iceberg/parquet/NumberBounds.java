package io.millrace.feature.iceberg.parquet;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The bounds of integer, boolean and short decimal columns. */
final class NumberBounds implements Bounds {
    private final int width;
    private final boolean isDecimal;
    private long min = Long.MAX_VALUE;
    private long max = Long.MIN_VALUE;

    NumberBounds(int width, boolean isDecimal) {
        this.width = width;
        this.isDecimal = isDecimal;
    }

    @Override
    public void update(ByteBuilder values, int count) {
        byte[] bytes = values.array();
        for (int index = 0; index < count; index++) {
            long value = width == Long.BYTES
                    ? ByteBuilder.longAt(bytes, index * Long.BYTES)
                    : width == Integer.BYTES ? ByteBuilder.intAt(bytes, index * Integer.BYTES) : bytes[index];
            min = Math.min(min, value);
            max = Math.max(max, value);
        }
    }

    @Override
    public void merge(Bounds other) {
        min = Math.min(min, ((NumberBounds) other).min);
        max = Math.max(max, ((NumberBounds) other).max);
    }

    @Override
    public byte @Nullable [] min() {
        return min > max ? null : plain(min);
    }

    @Override
    public byte @Nullable [] max() {
        return min > max ? null : plain(max);
    }

    private @Nullable ByteBuffer single(long value) {
        if (min > max) {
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
    public @Nullable ByteBuffer lowerBound() {
        return single(min);
    }

    @Override
    public @Nullable ByteBuffer upperBound() {
        return single(max);
    }
}
