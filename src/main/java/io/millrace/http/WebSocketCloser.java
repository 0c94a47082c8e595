package io.millrace.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.ServerWebSocket;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/** Handles the closing of a WebSocket by either side. Owned by the connection's event loop. */
public final class WebSocketCloser {
    /** The close code for a client that is no longer authorized (RFC 6455). */
    public static final short FORBIDDEN = 1008;
    /** The close code for an internal error. */
    public static final short INTERNAL_ERROR = 1011;

    /** The space that a close frame has after its status code. */
    private static final int MAX_REASON_BYTES = 123;

    private final ServerWebSocket socket;
    private Runnable ended = () -> {};
    private boolean closing;

    public WebSocketCloser(ServerWebSocket socket) {
        this.socket = socket;
    }

    /** Runs {@code ended} at least once when no more data may be sent. */
    public void onEnd(Runnable ended) {
        this.ended = ended;
        socket.endHandler(ignored -> ended.run());
        socket.closeHandler(ignored -> ended.run());
        socket.exceptionHandler(ignored -> ended.run());
    }

    public boolean isClosed() {
        return closing || socket.isClosed();
    }

    /**
     * Closes the socket with a reason, truncated to fit. The client has a few seconds to respond, and nothing more is
     * sent to it.
     */
    public void close(short code, String reason) {
        if (!isClosed()) {
            closing = true;
            socket.close(code, truncate(reason));
            ended.run();
        }
    }

    /** Truncates the text at a character boundary. */
    static String truncate(String reason) {
        CharBuffer rest = CharBuffer.wrap(reason);
        UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(MAX_REASON_BYTES), true);
        return reason.substring(0, rest.position());
    }
}
