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
    private static final int MOST = 16;

    /** Only values up to this length are stored in Parquet statistics. */
    private static final int MOST_WHOLE_BYTES = 64;

    private final boolean isText;
    private final boolean isNumber;
    private final boolean isExact;
    private byte @Nullable [] lowest;
    private byte @Nullable [] highest;
    private boolean hasNoUpper;
    private byte @Nullable [] lower;
    private byte @Nullable [] upper;

    /** @param isExact whether the bounds are never truncated */
    BytesBounds(boolean isText, boolean isNumber, boolean isExact) {
        this.isExact = isExact;
        this.isText = isText;
        this.isNumber = isNumber;
    }

    @Override
    public void look(ByteBuilder values, int count) {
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
        lowest = lowestEnd - lowestAt > MOST_WHOLE_BYTES ? null : Arrays.copyOfRange(bytes, lowestAt, lowestEnd);
        highest = highestEnd - highestAt > MOST_WHOLE_BYTES ? null : Arrays.copyOfRange(bytes, highestAt, highestEnd);
        lower = Arrays.copyOfRange(bytes, lowestAt, cut(bytes, lowestAt, lowestEnd));
        int cut = cut(bytes, highestAt, highestEnd);
        upper = Arrays.copyOfRange(bytes, highestAt, cut);
        if (cut < highestEnd) {
            upper = isText ? nextText(upper) : nextBytes(upper);
        }
        hasNoUpper = upper == null;
    }

    private int compare(byte[] one, int oneStart, int oneEnd, byte[] other, int otherStart, int otherEnd) {
        return isNumber && one[oneStart] >>> 7 != other[otherStart] >>> 7
                ? Byte.compare(one[oneStart], other[otherStart])
                : Arrays.compareUnsigned(one, oneStart, oneEnd, other, otherStart, otherEnd);
    }

    /** Returns the end of the truncated bound that begins at {@code start}. */
    private int cut(byte[] bytes, int start, int end) {
        if (isExact || end - start <= MOST) {
            return end;
        }
        if (!isText) {
            return start + MOST;
        }
        int chars = 0;
        int index = start;
        for (; index < end; index++) {
            boolean isBegin = (bytes[index] & 0xC0) != 0x80;
            if (isBegin && ++chars > MOST) {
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
        if (that.lower == null) {
            return;
        }
        hasNoUpper |= that.hasNoUpper;
        lower = lower == null || compare(that.lower, lower) < 0 ? that.lower : lower;
        if (that.upper != null) {
            upper = upper == null || compare(that.upper, upper) > 0 ? that.upper : upper;
        }
    }

    private int compare(byte[] one, byte[] other) {
        return compare(one, 0, one.length, other, 0, other.length);
    }

    @Override
    public byte @Nullable [] lowest() {
        return lowest;
    }

    @Override
    public byte @Nullable [] highest() {
        return highest;
    }

    private @Nullable ByteBuffer single(byte @Nullable [] value) {
        return value == null ? null : ByteBuffer.wrap(isNumber ? new BigInteger(value).toByteArray() : value);
    }

    @Override
    public @Nullable ByteBuffer lower() {
        return single(lower);
    }

    @Override
    public @Nullable ByteBuffer upper() {
        return hasNoUpper ? null : single(upper);
    }
}
