package io.millrace.feature.iceberg.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of float and double columns. NaN is excluded. A zero bound is written as -0.0 for the minimum and +0.0 for
 * the maximum.
 */
final class FloatingPointBounds implements Bounds {
    private final int width;
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;
    private boolean isKnown;
    private long nanCount;

    FloatingPointBounds(int width) {
        this.width = width;
    }

    @Override
    public void update(ByteBuilder values, int count) {
        byte[] bytes = values.array();
        for (int index = 0; index < count; index++) {
            double value = width == Float.BYTES
                    ? Float.intBitsToFloat(ByteBuilder.intAt(bytes, index * Float.BYTES))
                    : Double.longBitsToDouble(ByteBuilder.longAt(bytes, index * Double.BYTES));
            if (Double.isNaN(value)) {
                nanCount++;
            } else {
                min = Math.min(min, value);
                max = Math.max(max, value);
                isKnown = true;
            }
        }
    }

    @Override
    public void merge(Bounds other) {
        FloatingPointBounds that = (FloatingPointBounds) other;
        min = Math.min(min, that.min);
        max = Math.max(max, that.max);
        isKnown |= that.isKnown;
        nanCount += that.nanCount;
    }

    private byte @Nullable [] plain(double value) {
        if (!isKnown) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.allocate(width).order(ByteOrder.LITTLE_ENDIAN);
        return (width == Float.BYTES ? bytes.putFloat((float) value) : bytes.putDouble(value)).array();
    }

    @Override
    public byte @Nullable [] min() {
        return plain(min == 0 ? -0.0 : min);
    }

    @Override
    public byte @Nullable [] max() {
        return plain(max == 0 ? 0.0 : max);
    }

    @Override
    public @Nullable ByteBuffer lowerBound() {
        byte[] bytes = min();
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    @Override
    public @Nullable ByteBuffer upperBound() {
        byte[] bytes = max();
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    @Override
    public long nanCount() {
        return nanCount;
    }
}
