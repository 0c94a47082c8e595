package io.millrace.partition.replication;

import io.millrace.log.record.RecordSlice;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A message to another broker, made of in-memory bytes interleaved with file-backed records. Its holder must either
 * send every part or release them all.
 */
public record OutgoingMessage(List<Part> parts) {
    public OutgoingMessage {
        parts = List.copyOf(parts);
    }

    /** One part of the message. */
    public sealed interface Part {
        int sizeBytes();

        /** Releases the part's resources without sending it. */
        void release();
    }

    /** Bytes in memory. */
    public record Bytes(ByteBuffer bytes) implements Part {
        @Override
        public int sizeBytes() {
            return bytes.remaining();
        }

        @Override
        public void release() {}
    }

    /** Records sent without copying. The sender closes the slice. */
    public record Records(RecordSlice slice) implements Part {
        @Override
        public int sizeBytes() {
            return slice.sizeBytes();
        }

        @Override
        public void release() {
            slice.close();
        }
    }

    static OutgoingMessage of(ByteBuffer bytes) {
        return new OutgoingMessage(List.of(new Bytes(bytes)));
    }

    public long sizeBytes() {
        return parts.stream().mapToLong(Part::sizeBytes).sum();
    }

    /** Releases all parts without sending them. */
    public void release() {
        parts.forEach(Part::release);
    }
}
