package io.millrace.cluster.hazelcast;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import java.nio.ByteBuffer;

/**
 * Replays to Hazelcast's decoders the first bytes of a connection, which were read to detect its protocol, then passes
 * the rest through.
 */
final class ReplayDecoder extends InboundHandler<ByteBuffer, ByteBuffer> {
    private final ByteBuffer initialBytes;

    ReplayDecoder(ByteBuffer initialBytes) {
        this.initialBytes = initialBytes;
    }

    @Override
    public void handlerAdded() {
        initSrcBuffer();
        src.put(initialBytes);
    }

    @Override
    public HandlerStatus onRead() {
        src.flip();
        Buffers.move(src, dst);
        HandlerStatus status = src.hasRemaining() ? HandlerStatus.DIRTY : HandlerStatus.CLEAN;
        src.compact();
        return status;
    }
}
