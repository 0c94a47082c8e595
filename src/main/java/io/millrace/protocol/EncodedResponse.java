package io.millrace.protocol;

import io.millrace.record.RecordSlice;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * An answer ready for the socket: its parts in order. Whoever holds it writes every part or releases all of them.
 *
 * @param sizeBytes of all parts, the length field included
 */
public record EncodedResponse(List<Part> parts, long sizeBytes) {
    /** The heap that one part takes until it is sent: the slice or buffer, its promise and its entry in the socket's queue. */
    private static final int PART_BYTES = 256;

    /** A piece of the answer. */
    public sealed interface Part {
        /** Frees what the part holds, instead of writing it. */
        void release();

        /** Bytes in memory; released by whoever writes them. */
        record Bytes(ByteBuf buffer) implements Part {
            @Override
            public void release() {
                buffer.release();
            }
        }

        /** Records left where they are; closed by whoever sends them. */
        record Slice(RecordSlice records) implements Part {
            @Override
            public void release() {
                records.close();
            }
        }
    }

    /** The estimated memory that the response holds until it is sent. Records that stay in their files take none. */
    public long memoryBytes() {
        long bytes = (long) parts.size() * PART_BYTES;
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i) instanceof Part.Bytes part) {
                bytes += part.buffer().readableBytes();
            }
        }
        return bytes;
    }

    /** Frees all parts, instead of writing them. */
    public void release() {
        parts.forEach(Part::release);
    }
}
