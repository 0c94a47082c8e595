package io.millrace.log.remote;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Computes the checksum of each part of an upload as the bytes are streamed. Confined to one thread. */
public final class PartChecksums {
    private final long partBytes;
    private final List<Part> completed = new ArrayList<>();
    private final CRC32C crc = new CRC32C();
    private long sizeBytes;

    /** The size and CRC32C of one part. Immutable. */
    public record Part(long sizeBytes, int crc) {}

    PartChecksums(long partBytes) {
        this.partBytes = partBytes;
    }

    void add(ByteBuffer bytes) {
        ByteBuffer left = bytes.duplicate();
        while (left.hasRemaining()) {
            int count = (int) Math.min(left.remaining(), partBytes - sizeBytes);
            crc.update(left.slice(left.position(), count));
            left.position(left.position() + count);
            sizeBytes += count;
            if (sizeBytes == partBytes) {
                end();
            }
        }
    }

    private void end() {
        completed.add(new Part(sizeBytes, (int) crc.getValue()));
        crc.reset();
        sizeBytes = 0;
    }

    /** Returns all parts, with {@code tail} appended to the last one. Call only once. */
    public List<Part> finish(byte[] tail) {
        add(ByteBuffer.wrap(tail));
        if (sizeBytes > 0) {
            end();
        }
        return List.copyOf(completed);
    }
}
