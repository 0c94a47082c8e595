package io.millrace.kafka.protocol;

import io.millrace.log.record.RecordSlice;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * An encoded response, as an ordered list of parts. The owner must either write or release all of them.
 *
 * @param sizeBytes the total size, including the length prefix
 */
public record EncodedResponse(List<Part> parts, long sizeBytes) {
    /** The heap that one part takes until it is sent: the slice or buffer, its promise and its entry in the socket's queue. */
    private static final int PART_BYTES = 256;

    /** One part of the response. */
    public sealed interface Part {
        /** Releases the part without writing it. */
        void release();

        /** An in-memory buffer, released by the writer. */
        record Bytes(ByteBuf buffer) implements Part {
            @Override
            public void release() {
                buffer.release();
            }
        }

        /** Records that have not been copied, closed by the sender. */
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
            } else if (parts.get(i) instanceof Part.Slice part) {
                bytes += part.records().heapBytes();
            }
        }
        return bytes;
    }

    /** Releases all parts without writing them. */
    public void release() {
        parts.forEach(Part::release);
    }
}
