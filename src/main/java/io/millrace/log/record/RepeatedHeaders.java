package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The headers of the previous record, by their position from the end. Records that repeat a header share one object, so nobody may
 * change its buffer's position. Confined to one thread at a time.
 */
public final class RepeatedHeaders {
    private static final int POSITIONS = 32;
    private static final int MAX_BYTES = 512;

    private final byte[] @Nullable [] encoded = new byte[POSITIONS][];
    private final RecordHeader[] decoded = new RecordHeader[POSITIONS];
    private final byte[] candidate = new byte[MAX_BYTES];

    /** Returns the encoded size of the header at a position if the range starts with it, and otherwise 0. */
    int match(int position, ByteBuffer bytes, int from, int to) {
        byte[] known = position < POSITIONS ? encoded[position] : null;
        if (known == null || known.length > to - from) {
            return 0;
        }
        bytes.get(from, candidate, 0, known.length);
        return Arrays.equals(known, 0, known.length, candidate, 0, known.length) ? known.length : 0;
    }

    /** Returns the header that has matched. */
    RecordHeader at(int position) {
        return decoded[position];
    }

    /** Remembers a header and the range that encodes it, unless it is too long or too far from the end. */
    void put(int position, RecordHeader header, ByteBuffer bytes, int from, int to) {
        if (position < POSITIONS && to - from <= MAX_BYTES) {
            byte[] copy = new byte[to - from];
            bytes.get(from, copy);
            encoded[position] = copy;
            decoded[position] = header;
        }
    }
}
