package io.millrace.kafka.net;

import io.millrace.kafka.protocol.FrameAssembler;
import io.millrace.kafka.protocol.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * A frame that exceeds a limit. Only its first bytes are kept, from which the error response is built. Confined to the
 * connection's event loop.
 */
final class DiscardedFrame {
    /** Wraps an array, so it needs no release if the connection closes first. */
    private final ByteBuf start = Unpooled.wrappedBuffer(new byte[Integer.BYTES + RequestDecoder.EXCERPT_BYTES])
            .clear();

    private final String reason;
    private int missingBytes;

    /** Starts a frame of {@code frameBytes}, including its length field. */
    DiscardedFrame(int frameBytes, String reason) {
        this.missingBytes = frameBytes;
        this.reason = reason;
    }

    /** Takes the bytes of this frame that have arrived, and returns whether it is complete. */
    boolean discard(FrameAssembler frames) {
        int count = Math.min(frames.pendingBytes(), missingBytes);
        if (count > 0) {
            ByteBuf part = frames.takePart(count);
            start.writeBytes(part, Math.min(count, start.writableBytes()));
            part.release();
            missingBytes -= count;
        }
        return missingBytes == 0;
    }

    /** The first bytes, without the length field. */
    ByteBuf start() {
        return start.slice(Integer.BYTES, start.writerIndex() - Integer.BYTES);
    }

    String reason() {
        return reason;
    }
}
