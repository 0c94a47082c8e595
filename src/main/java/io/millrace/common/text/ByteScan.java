package io.millrace.common.text;

import com.google.common.base.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Searches and classifies a range of bytes, eight at a time. A search that finds nothing returns the end of its range. Stateless. */
public final class ByteScan {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = EACH_BYTE << 7;

    private ByteScan() {}

    /** A test of the bytes from one index to before another. */
    @FunctionalInterface
    public interface RangeTest {
        boolean test(byte[] bytes, int from, int to);
    }

    /** Tests the remaining bytes of a buffer without changing its position. It copies them only if the buffer has no array. */
    public static boolean matches(ByteBuffer buffer, RangeTest test) {
        if (buffer.hasArray()) {
            int start = buffer.arrayOffset();
            return test.test(buffer.array(), start + buffer.position(), start + buffer.limit());
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return test.test(copy, 0, copy.length);
    }

    /** Returns a word that has this value in each of its bytes. */
    public static long repeated(int value) {
        return (value & 0xff) * EACH_BYTE;
    }

    /** Returns whether any byte of a word, taken as unsigned, is less than a bound of at most 128. */
    public static boolean hasByteBelow(long word, int bound) {
        return ((word - repeated(bound)) & ~word & HIGH_BITS) != 0;
    }

    /** Finds an ASCII character. */
    public static int find(byte[] bytes, int from, int to, char wanted) {
        int at = from;
        while (at <= to - Long.BYTES && !hasByteBelow(word(bytes, at) ^ repeated(wanted), 1)) {
            at += Long.BYTES;
        }
        while (at < to && bytes[at] != wanted) {
            at++;
        }
        return at;
    }

    /** Finds an ASCII character that is less than a bound. */
    public static int findBelow(byte[] bytes, int from, int to, int bound) {
        int at = from;
        while (at <= to - Long.BYTES && !hasByteBelow(word(bytes, at), bound)) {
            at += Long.BYTES;
        }
        while (at < to && Byte.toUnsignedInt(bytes[at]) >= bound) {
            at++;
        }
        return at;
    }

    /** Returns whether the bytes are well-formed UTF-8. */
    public static boolean isUtf8(byte[] bytes, int from, int to) {
        return skipText(bytes, from, to, 0) == to;
    }

    /**
     * Skips well-formed UTF-8 without ASCII characters that are less than a bound. It stops at such a character, or at a byte that is not
     * ASCII and starts a malformed part.
     */
    public static int skipText(byte[] bytes, int from, int to, int bound) {
        int at = findBelowOrNonAscii(bytes, from, to, bound);
        while (at < to && bytes[at] < 0) {
            int end = skipNonAscii(bytes, at, to, bound);
            if (!Utf8.isWellFormed(bytes, at, end - at)) {
                return at;
            }
            at = findBelowOrNonAscii(bytes, end, to, bound);
        }
        return at;
    }

    private static int findBelowOrNonAscii(byte[] bytes, int from, int to, int bound) {
        long bounds = repeated(bound);
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long word = word(bytes, at);
            long found = ((word - bounds) | word) & HIGH_BITS;
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
        while (at < to && bytes[at] >= bound) {
            at++;
        }
        return at;
    }

    /** Also skips the short ASCII parts in between, such as the spaces of a Greek text. */
    private static int skipNonAscii(byte[] bytes, int from, int to, int bound) {
        int at = from;
        while (at <= to - Long.BYTES) {
            long word = word(bytes, at);
            if ((word & HIGH_BITS) == 0 || hasByteBelow(word, bound)) {
                break;
            }
            at += Long.BYTES - (Long.numberOfLeadingZeros(word & HIGH_BITS) >>> 3);
        }
        while (at < to && bytes[at] < 0) {
            at++;
        }
        return at;
    }

    private static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }
}
