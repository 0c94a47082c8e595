package io.millrace.feature.iceberg.parquet;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of string, binary and long decimal columns. Iceberg bounds are truncated: the lower bound is a prefix of
 * the minimum, and the upper bound is an incremented prefix of the maximum.
 */
final class BytesBounds implements Bounds {
    /** The maximum length of a bound, in characters for strings and in bytes otherwise. */
    private static final int MAX_BOUND_LENGTH = 16;

    /** Only values up to this length are stored in Parquet statistics. */
    private static final int MAX_STATISTICS_BYTES = 64;

    private final boolean isText;
    private final boolean isNumber;
    private final boolean isExact;
    private byte @Nullable [] min;
    private byte @Nullable [] max;
    private boolean hasNoUpper;
    private byte @Nullable [] lowerBound;
    private byte @Nullable [] upperBound;

    /** @param isExact whether the bounds are never truncated */
    BytesBounds(boolean isText, boolean isNumber, boolean isExact) {
        this.isExact = isExact;
        this.isText = isText;
        this.isNumber = isNumber;
    }

    @Override
    public void update(ByteBuilder values, int count) {
        if (count == 0) {
            return;
        }
        byte[] bytes = values.array();
        int width = isNumber ? values.size() / count : 0;
        int lowestAt = -1;
        int lowestEnd = 0;
        int highestAt = 0;
        int highestEnd = 0;
        int position = 0;
        for (int index = 0; index < count; index++) {
            int start = isNumber ? position : position + Integer.BYTES;
            int end = start + (isNumber ? width : values.intAt(position));
            if (lowestAt < 0 || compare(bytes, start, end, bytes, lowestAt, lowestEnd) < 0) {
                lowestAt = start;
                lowestEnd = end;
            }
            if (index == 0 || compare(bytes, start, end, bytes, highestAt, highestEnd) > 0) {
                highestAt = start;
                highestEnd = end;
            }
            position = end;
        }
        min = lowestEnd - lowestAt > MAX_STATISTICS_BYTES ? null : Arrays.copyOfRange(bytes, lowestAt, lowestEnd);
        max = highestEnd - highestAt > MAX_STATISTICS_BYTES ? null : Arrays.copyOfRange(bytes, highestAt, highestEnd);
        lowerBound = Arrays.copyOfRange(bytes, lowestAt, truncatedEnd(bytes, lowestAt, lowestEnd));
        int cut = truncatedEnd(bytes, highestAt, highestEnd);
        upperBound = Arrays.copyOfRange(bytes, highestAt, cut);
        if (cut < highestEnd) {
            upperBound = isText ? nextText(upperBound) : nextBytes(upperBound);
        }
        hasNoUpper = upperBound == null;
    }

    private int compare(byte[] one, int oneStart, int oneEnd, byte[] other, int otherStart, int otherEnd) {
        return isNumber && one[oneStart] >>> 7 != other[otherStart] >>> 7
                ? Byte.compare(one[oneStart], other[otherStart])
                : Arrays.compareUnsigned(one, oneStart, oneEnd, other, otherStart, otherEnd);
    }

    /** Returns the end of the truncated bound that begins at {@code start}. */
    private int truncatedEnd(byte[] bytes, int start, int end) {
        if (isExact || end - start <= MAX_BOUND_LENGTH) {
            return end;
        }
        if (!isText) {
            return start + MAX_BOUND_LENGTH;
        }
        int chars = 0;
        int index = start;
        for (; index < end; index++) {
            boolean isBegin = (bytes[index] & 0xC0) != 0x80;
            if (isBegin && ++chars > MAX_BOUND_LENGTH) {
                break;
            }
        }
        return index;
    }

    /** Returns the smallest string greater than all strings with this prefix, or null if there is none. */
    private static byte @Nullable [] nextText(byte[] text) {
        int[] chars = new String(text, StandardCharsets.UTF_8).codePoints().toArray();
        for (int last = chars.length - 1; last >= 0; last--) {
            if (chars[last] < Character.MAX_CODE_POINT) {
                int next = chars[last] + 1;
                chars[last] = next == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : next;
                return new String(chars, 0, last + 1).getBytes(StandardCharsets.UTF_8);
            }
        }
        return null;
    }

    private static byte @Nullable [] nextBytes(byte[] bytes) {
        for (int last = bytes.length - 1; last >= 0; last--) {
            if (bytes[last] != -1) {
                byte[] next = Arrays.copyOf(bytes, last + 1);
                next[last]++;
                return next;
            }
        }
        return null;
    }

    @Override
    public void merge(Bounds other) {
        BytesBounds that = (BytesBounds) other;
        if (that.lowerBound == null) {
            return;
        }
        hasNoUpper |= that.hasNoUpper;
        lowerBound = lowerBound == null || compare(that.lowerBound, lowerBound) < 0 ? that.lowerBound : lowerBound;
        if (that.upperBound != null) {
            upperBound = upperBound == null || compare(that.upperBound, upperBound) > 0 ? that.upperBound : upperBound;
        }
    }

    private int compare(byte[] one, byte[] other) {
        return compare(one, 0, one.length, other, 0, other.length);
    }

    @Override
    public byte @Nullable [] min() {
        return min;
    }

    @Override
    public byte @Nullable [] max() {
        return max;
    }

    private @Nullable ByteBuffer single(byte @Nullable [] value) {
        return value == null ? null : ByteBuffer.wrap(isNumber ? new BigInteger(value).toByteArray() : value);
    }

    @Override
    public @Nullable ByteBuffer lowerBound() {
        return single(lowerBound);
    }

    @Override
    public @Nullable ByteBuffer upperBound() {
        return hasNoUpper ? null : single(upperBound);
    }
}
