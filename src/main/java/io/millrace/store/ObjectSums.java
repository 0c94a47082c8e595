package io.millrace.store;

import io.millrace.common.Courtesy;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Checksums over all bytes of records in the store. That of a batch leaves out its offset, its length and its leader epoch, and does not say
 * whose it is. Stateless.
 */
public final class ObjectSums {
    private ObjectSums() {}

    /** CRC32C of the first bytes of an array. */
    public static int of(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        Courtesy courtesy = new Courtesy();
        for (int from = 0; from < length; from += Courtesy.STEP_BYTES) {
            int piece = Math.min(Courtesy.STEP_BYTES, length - from);
            crc.update(bytes, from, piece);
            courtesy.after(piece);
        }
        return (int) crc.getValue();
    }

    /** Whether the first bytes of an array are what was written; they count as that where no checksum was. */
    public static boolean holds(OptionalInt written, byte[] bytes, int length) {
        return written.isEmpty() || written.getAsInt() == of(bytes, length);
    }

    /** The next checksum at the end of a content; empty where its writer knew none. */
    static OptionalInt next(DataInputStream in) throws IOException {
        return in.available() > 0 ? OptionalInt.of(in.readInt()) : OptionalInt.empty();
    }
}
