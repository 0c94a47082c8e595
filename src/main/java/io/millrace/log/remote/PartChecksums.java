package io.millrace.log.remote;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Computes the checksum of each part of an upload as the bytes are streamed. Confined to one thread. */
public final class PartChecksums {
    private final long pieceBytes;
    private final List<Piece> whole = new ArrayList<>();
    private final CRC32C crc = new CRC32C();
    private long sizeBytes;

    /** The size and CRC32C of one part. Immutable. */
    public record Piece(long sizeBytes, int crc) {}

    PartChecksums(long pieceBytes) {
        this.pieceBytes = pieceBytes;
    }

    void add(ByteBuffer bytes) {
        ByteBuffer left = bytes.duplicate();
        while (left.hasRemaining()) {
            int count = (int) Math.min(left.remaining(), pieceBytes - sizeBytes);
            crc.update(left.slice(left.position(), count));
            left.position(left.position() + count);
            sizeBytes += count;
            if (sizeBytes == pieceBytes) {
                end();
            }
        }
    }

    private void end() {
        whole.add(new Piece(sizeBytes, (int) crc.getValue()));
        crc.reset();
        sizeBytes = 0;
    }

    /** Returns all parts, with {@code tail} appended to the last one. Call only once. */
    public List<Piece> finish(byte[] tail) {
        add(ByteBuffer.wrap(tail));
        if (sizeBytes > 0) {
            end();
        }
        return List.copyOf(whole);
    }
}
