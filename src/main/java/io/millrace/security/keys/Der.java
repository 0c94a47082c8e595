package io.millrace.security.keys;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes values in DER, the tag-length-value encoding of keys and certificates. */
final class Der {
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_ID = 0x06;
    static final int SEQUENCE = 0x30;

    private static final int BOOLEAN = 0x01;
    private static final int NULL = 0x05;
    private static final int UTF8_STRING = 0x0c;
    private static final int SET = 0x31;
    private static final int CONTEXT = 0x80;
    private static final int CONSTRUCTED = 0x20;

    private Der() {}

    static byte[] value(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 6);
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            byte[] digits = BigInteger.valueOf(length).toByteArray();
            int first = digits[0] == 0 ? 1 : 0;
            out.write(0x80 | (digits.length - first));
            out.write(digits, first, digits.length - first);
        }
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return value(SEQUENCE, parts);
    }

    static byte[] set(byte[] part) {
        return value(SET, part);
    }

    static byte[] integer(BigInteger number) {
        return value(INTEGER, number.toByteArray());
    }

    static byte[] octetString(byte[] content) {
        return value(OCTET_STRING, content);
    }

    /** Encodes whole bytes as a BIT STRING. */
    static byte[] bitString(byte[] content) {
        return value(BIT_STRING, new byte[] {0}, content);
    }

    /** Encodes flags as a BIT STRING whose last {@code unused} bits are padding. */
    static byte[] flags(int flags, int unused) {
        return value(BIT_STRING, new byte[] {(byte) unused, (byte) flags});
    }

    static byte[] booleanTrue() {
        return value(BOOLEAN, new byte[] {(byte) 0xff});
    }

    static byte[] nullValue() {
        return value(NULL);
    }

    static byte[] utf8String(String utf8String) {
        return value(UTF8_STRING, utf8String.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a primitive value with a context-specific tag. */
    static byte[] tagged(int number, byte[] content) {
        return value(CONTEXT | number, content);
    }

    /** Encodes a constructed value with a context-specific tag. */
    static byte[] wrapped(int number, byte[]... parts) {
        return value(CONTEXT | CONSTRUCTED | number, parts);
    }

    /** Encodes an object identifier such as {@code 2.5.4.3}. */
    static byte[] objectId(String dotted) {
        String[] numbers = dotted.split("[.]", -1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Integer.parseInt(numbers[0]) * 40 + Integer.parseInt(numbers[1]));
        for (int i = 2; i < numbers.length; i++) {
            int number = Integer.parseInt(numbers[i]);
            for (int shift = 28; shift > 0; shift -= 7) {
                if (number >>> shift != 0) {
                    out.write(0x80 | ((number >>> shift) & 0x7f));
                }
            }
            out.write(number & 0x7f);
        }
        return value(OBJECT_ID, out.toByteArray());
    }
}
