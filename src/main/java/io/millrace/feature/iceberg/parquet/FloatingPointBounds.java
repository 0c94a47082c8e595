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
    private double lowest = Double.POSITIVE_INFINITY;
    private double highest = Double.NEGATIVE_INFINITY;
    private boolean isKnown;
    private long nanCount;

    FloatingPointBounds(int width) {
        this.width = width;
    }

    @Override
    public void look(ByteBuilder values, int count) {
        byte[] bytes = values.array();
        for (int index = 0; index < count; index++) {
            double value = width == Float.BYTES
                    ? Float.intBitsToFloat(ByteBuilder.intAt(bytes, index * Float.BYTES))
                    : Double.longBitsToDouble(ByteBuilder.longAt(bytes, index * Double.BYTES));
            if (Double.isNaN(value)) {
                nanCount++;
            } else {
                lowest = Math.min(lowest, value);
                highest = Math.max(highest, value);
                isKnown = true;
            }
        }
    }

    @Override
    public void merge(Bounds other) {
        FloatingPointBounds that = (FloatingPointBounds) other;
        lowest = Math.min(lowest, that.lowest);
        highest = Math.max(highest, that.highest);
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
    public byte @Nullable [] lowest() {
        return plain(lowest == 0 ? -0.0 : lowest);
    }

    @Override
    public byte @Nullable [] highest() {
        return plain(highest == 0 ? 0.0 : highest);
    }

    @Override
    public @Nullable ByteBuffer lower() {
        byte[] bytes = lowest();
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    @Override
    public @Nullable ByteBuffer upper() {
        byte[] bytes = highest();
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    @Override
    public long nanCount() {
        return nanCount;
    }
}
