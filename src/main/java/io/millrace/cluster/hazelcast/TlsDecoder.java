package io.millrace.cluster.hazelcast;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import java.io.EOFException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Decrypts inbound TLS ahead of Hazelcast's decoders. Owned by the connection's read thread. */
final class TlsDecoder extends InboundHandler<ByteBuffer, ByteBuffer> {
    private final SSLEngine engine;

    /** Decrypted bytes not yet consumed by the next decoder, whose buffer may hold only a few. Kept in read mode. */
    private final ByteBuffer plain;

    TlsDecoder(SSLEngine engine) {
        this.engine = engine;
        this.plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
    }

    @Override
    public void handlerAdded() {
        initSrcBuffer(2 * engine.getSession().getPacketBufferSize());
    }

    @Override
    public HandlerStatus onRead() throws Exception {
        src.flip();
        try {
            while (true) {
                Buffers.move(plain, dst);
                if (plain.hasRemaining()) {
                    return HandlerStatus.DIRTY;
                }
                if (!src.hasRemaining() || !decrypt()) {
                    return HandlerStatus.CLEAN;
                }
            }
        } finally {
            src.compact();
        }
    }

    /** Returns whether a complete record was available. */
    private boolean decrypt() throws SSLException, EOFException {
        plain.clear();
        SSLEngineResult result = engine.unwrap(src, plain);
        plain.flip();
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("Remote socket closed!");
        }
        HandshakeStatus wants = result.getHandshakeStatus();
        if (wants == HandshakeStatus.NEED_TASK) {
            wants = Handshake.runTasks(engine);
        }
        if (wants == HandshakeStatus.NEED_WRAP) {
            channel.outboundPipeline().wakeup(); // The response to a key update follows any data being sent.
        }
        return result.getStatus() == SSLEngineResult.Status.OK;
    }
}
