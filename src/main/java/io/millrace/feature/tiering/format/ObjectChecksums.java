package io.millrace.feature.tiering.format;

import io.millrace.common.CooperativeYield;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Checksums that cover every byte of the records in remote storage. A batch's own CRC excludes its offset, length and
 * leader epoch, and does not identify its partition. Stateless.
 */
public final class ObjectChecksums {
    private ObjectChecksums() {}

    /** Returns the CRC32C of the first {@code length} bytes. */
    public static int of(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        CooperativeYield cooperativeYield = new CooperativeYield();
        for (int from = 0; from < length; from += CooperativeYield.STEP_BYTES) {
            int piece = Math.min(CooperativeYield.STEP_BYTES, length - from);
            crc.update(bytes, from, piece);
            cooperativeYield.onProcessed(piece);
        }
        return (int) crc.getValue();
    }

    /** Returns whether the first {@code length} bytes match the stored checksum, or true if none was stored. */
    public static boolean matches(OptionalInt written, byte[] bytes, int length) {
        return written.isEmpty() || written.getAsInt() == of(bytes, length);
    }

    /** Reads the next trailing checksum, or returns empty if the writer did not store any. */
    static OptionalInt next(DataInputStream in) throws IOException {
        return in.available() > 0 ? OptionalInt.of(in.readInt()) : OptionalInt.empty();
    }
}
