package io.millrace.security.tls;

/**
 * Tells our transport what a Vert.x socket is used for. Only TCP options reach the transport, and event bus options
 * pass through JSON on the way. The purpose is therefore encoded as a {@code TCP_USER_TIMEOUT} value, which the
 * transport does not apply to the socket.
 */
public enum SocketPurpose {
    /** HTTP over Vert.x TLS. */
    HTTPS(1),
    BETWEEN_NODES(2),
    /** HTTP without TLS. */
    HTTP(3);

    private final int userTimeout;

    SocketPurpose(int userTimeout) {
        this.userTimeout = userTimeout;
    }

    /** Returns the timeout value that encodes this purpose. */
    public int userTimeout() {
        return userTimeout;
    }
}
