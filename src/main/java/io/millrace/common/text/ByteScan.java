package io.millrace.common.text;

import com.google.common.base.Utf8;
import java.nio.ByteBuffer;

/** Classifies the remaining bytes of a buffer, eight at a time, without changing its position. Stateless. */
public final class ByteScan {
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = EACH_BYTE << 7;

    private ByteScan() {}

    /** Returns a word that has this value in each of its bytes. */
    public static long repeated(int value) {
        return (value & 0xff) * EACH_BYTE;
    }

    /** Returns whether any byte of a word, taken as unsigned, is less than a bound of at most 128. */
    public static boolean hasByteBelow(long word, int bound) {
        return ((word - repeated(bound)) & ~word & HIGH_BITS) != 0;
    }

    /** Returns the first index, starting at {@code from}, of an ASCII character less than a bound, or -1. */
    public static int indexOfBelow(ByteBuffer bytes, int from, int bound) {
        int at = from;
        while (at <= bytes.limit() - Long.BYTES && !hasByteBelow(bytes.getLong(at), bound)) {
            at += Long.BYTES;
        }
        for (; at < bytes.limit(); at++) {
            if (Byte.toUnsignedInt(bytes.get(at)) < bound) {
                return at;
            }
        }
        return -1;
    }

    /** Returns whether the bytes are well-formed UTF-8. It copies nothing of a buffer that has an array. */
    public static boolean isUtf8(ByteBuffer bytes) {
        int at = bytes.position();
        while (at <= bytes.limit() - Long.BYTES && (bytes.getLong(at) & HIGH_BITS) == 0) {
            at += Long.BYTES;
        }
        while (at < bytes.limit() && bytes.get(at) >= 0) {
            at++;
        }
        int length = bytes.limit() - at;
        if (bytes.hasArray()) {
            return Utf8.isWellFormed(bytes.array(), bytes.arrayOffset() + at, length);
        }
        byte[] rest = new byte[length];
        bytes.get(at, rest);
        return Utf8.isWellFormed(rest);
    }
}
