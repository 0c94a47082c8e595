package io.millrace.cluster.hazelcast;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/**
 * A TLS handshake on a socket that is still in blocking mode. Reads one record at a time, so that the bytes after the
 * handshake stay in the socket. Confined to one thread.
 */
final class Handshake {
    private static final int HEADER_BYTES = 5;
    private static final int LENGTH_OFFSET = 3;
    private static final int RECORD_MAX_BYTES = (1 << 14) + 256 + HEADER_BYTES;

    /** TLS record content types: alert and handshake. */
    private static final int ALERT = 21;

    static final int HANDSHAKE = 22;

    private final SSLEngine engine;
    private final InputStream in;
    private final OutputStream out;
    private final ByteBuffer received = ByteBuffer.allocate(RECORD_MAX_BYTES);
    private final ByteBuffer sent = ByteBuffer.allocate(2 * RECORD_MAX_BYTES);
    private final ByteBuffer emptyBuffer = ByteBuffer.allocate(0);

    Handshake(SSLEngine engine, Socket socket) throws IOException {
        this.engine = engine;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    /** Returns whether the peer responds to a ClientHello with TLS. Does not complete the handshake. */
    boolean peerSupportsTls() throws IOException {
        engine.beginHandshake();
        send();
        int first = in.read();
        return first == HANDSHAKE || first == ALERT;
    }

    /**
     * Completes the handshake. Returns once both sides are authenticated.
     *
     * @param begun the bytes already read from the socket
     */
    void complete(byte[] begun) throws IOException {
        received.put(begun);
        engine.beginHandshake();
        HandshakeStatus status = engine.getHandshakeStatus();
        while (status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED) {
            status = switch (status) {
                case NEED_WRAP -> send();
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> receive();
                default -> runTasks(engine);
            };
        }
    }

    private HandshakeStatus send() throws IOException {
        sent.clear();
        SSLEngineResult result = engine.wrap(emptyBuffer, sent);
        out.write(sent.array(), 0, sent.position());
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("the TLS handshake was aborted");
        }
        return result.getHandshakeStatus();
    }

    private HandshakeStatus receive() throws IOException {
        read(HEADER_BYTES);
        int length = received.getShort(LENGTH_OFFSET) & 0xffff;
        if (length > RECORD_MAX_BYTES - HEADER_BYTES) {
            throw new IOException("the received data is not TLS");
        }
        read(HEADER_BYTES + length);
        received.flip();
        SSLEngineResult result = engine.unwrap(received, emptyBuffer);
        received.clear();
        return result.getHandshakeStatus();
    }

    private void read(int untilBytes) throws IOException {
        while (received.position() < untilBytes) {
            int count = in.read(received.array(), received.position(), untilBytes - received.position());
            if (count < 0) {
                throw new EOFException("the peer closed the connection during the TLS handshake");
            }
            received.position(received.position() + count);
        }
    }

    /** Runs the engine's delegated tasks and returns the resulting handshake status. */
    static HandshakeStatus runTasks(SSLEngine engine) {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        return engine.getHandshakeStatus();
    }
}
