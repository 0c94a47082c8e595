package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record key of bounded size. A long key is reduced to a prefix and a checksum of the whole key. Immutable by
 * convention: the buffer's position and content are never changed.
 *
 * @param bytes the stored bytes; for a truncated key, the last four are the checksum
 */
public record RecordKey(ByteBuffer bytes, boolean truncated) {
    private static final int MAX_BYTES = 512;

    /** Copies a key out of a view. */
    public static RecordKey of(ByteBuffer view) {
        int length = view.remaining();
        if (length <= MAX_BYTES) {
            return new RecordKey(
                    ByteBuffer.allocate(length).put(view.duplicate()).flip(), false);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(view.duplicate());
        ByteBuffer kept = ByteBuffer.allocate(MAX_BYTES);
        kept.put(view.duplicate().limit(view.position() + MAX_BYTES - Integer.BYTES));
        return new RecordKey(kept.putInt((int) checksum.getValue()).flip(), true);
    }

    /** Returns the stored key bytes, without the checksum. */
    public ByteBuffer prefix() {
        return truncated ? bytes.slice(0, bytes.limit() - Integer.BYTES) : bytes.duplicate();
    }
}
