package io.millrace.cli.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Checks that a broker responds to a request. Connecting is not enough, because the OS also accepts connections for a
 * frozen process. Immutable.
 */
public record BrokerProbe(boolean isTls, int timeoutMs) {
    private static final short API_VERSIONS = 18;
    private static final short NO_CLIENT_ID = -1;

    /**
     * The shortest request that every broker serves before authentication: an ApiVersions v0 size prefix and header.
     */
    private static final byte[] API_VERSIONS_REQUEST = ByteBuffer.allocate(14)
            .putInt(10)
            .putShort(API_VERSIONS)
            .putShort((short) 0)
            .putInt(0)
            .putShort(NO_CLIENT_ID)
            .array();

    /** Returns whether a broker responds in time. For TLS, checks only that it accepts a connection. */
    public boolean responds(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            if (isTls) {
                return true;
            }
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(API_VERSIONS_REQUEST);
            return socket.getInputStream().read() >= 0;
        } catch (IOException silent) {
            return false;
        }
    }
}
