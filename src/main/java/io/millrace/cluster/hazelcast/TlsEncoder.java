package io.millrace.cluster.hazelcast;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.OutboundHandler;
import java.io.EOFException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/**
 * Encrypts outbound data with TLS after Hazelcast's encoders. Owned by the thread that runs the connection's writes.
 */
final class TlsEncoder extends OutboundHandler<ByteBuffer, ByteBuffer> {
    private static final int RECORDS = 4;

    private final SSLEngine engine;

    TlsEncoder(SSLEngine engine) {
        this.engine = engine;
    }

    @Override
    public void handlerAdded() {
        initDstBuffer(RECORDS * engine.getSession().getPacketBufferSize());
    }

    /** Both buffers are in read mode on entry and exit. Bytes left in the source are handled on the next call. */
    @Override
    public HandlerStatus onWrite() throws Exception {
        dst.compact();
        try {
            while (src.hasRemaining() || engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                SSLEngineResult result = engine.wrap(src, dst);
                if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                    return HandlerStatus.DIRTY;
                }
                if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                    throw new EOFException("Remote socket closed!");
                }
            }
            return HandlerStatus.CLEAN;
        } finally {
            dst.flip();
        }
    }
}
