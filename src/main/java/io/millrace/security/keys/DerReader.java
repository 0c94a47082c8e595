package io.millrace.security.keys;

import java.math.BigInteger;
import java.util.Arrays;

/** Reads DER values sequentially. Not thread-safe. Throws {@link MalformedDer} on invalid input. */
public final class DerReader {
    /** Thrown if the input is not DER or does not have the expected structure. */
    public static final class MalformedDer extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedDer(String message) {
            super(message);
        }
    }

    private final byte[] bytes;
    private int position;
    private final int end;

    public DerReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private DerReader(byte[] bytes, int position, int end) {
        this.bytes = bytes;
        this.position = position;
        this.end = end;
    }

    public boolean hasMore() {
        return position < end;
    }

    public boolean nextIs(int tag) {
        return hasMore() && (bytes[position] & 0xff) == tag;
    }

    /** Returns a reader for the contents of the next value, which must have this tag. */
    public DerReader enter(int tag) {
        if (!nextIs(tag)) {
            throw new MalformedDer("expected a value of type " + tag + " at byte " + position);
        }
        position++;
        int length = length();
        if (length < 0 || length > end - position) {
            throw new MalformedDer("the value at byte " + position + " is longer than its enclosing value");
        }
        DerReader inside = new DerReader(bytes, position, position + length);
        position += length;
        return inside;
    }

    /** Skips bytes that are not DER. */
    public void skip(int count) {
        for (int i = 0; i < count; i++) {
            next();
        }
    }

    private int length() {
        int first = next();
        if (first < 0x80) {
            return first;
        }
        int count = first & 0x7f;
        if (count == 0 || count > 4) {
            throw new MalformedDer("invalid length field of " + count + " bytes at byte " + position);
        }
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = length << 8 | next();
        }
        return length;
    }

    private int next() {
        if (!hasMore()) {
            throw new MalformedDer("unexpected end of data");
        }
        return bytes[position++] & 0xff;
    }

    public byte[] read(int tag) {
        return enter(tag).remaining();
    }

    /** Returns the remaining bytes unparsed. */
    byte[] remaining() {
        return Arrays.copyOfRange(bytes, position, end);
    }

    public int integer() {
        return new BigInteger(read(Der.INTEGER)).intValueExact();
    }

    /** Reads an object identifier and returns its dotted form. */
    String objectId() {
        DerReader id = enter(Der.OBJECT_ID);
        int first = id.next();
        StringBuilder dotted =
                new StringBuilder().append(first / 40).append('.').append(first % 40);
        while (id.hasMore()) {
            int number = 0;
            int part;
            do {
                part = id.next();
                number = number << 7 | (part & 0x7f);
            } while (part >= 0x80);
            dotted.append('.').append(number);
        }
        return dotted.toString();
    }
}
