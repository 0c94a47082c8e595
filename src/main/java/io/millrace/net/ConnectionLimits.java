package io.millrace.net;

import io.millrace.common.Invariants;
import io.millrace.config.BrokerConfig;
import io.millrace.config.ConnectionConfig;

/**
 * What one connection may hold. Immutable.
 *
 * @param maxFrameBytes largest request ({@code socket.request.max.bytes})
 * @param maxInFlightBytes requests of one connection that are not answered yet; above it the socket is not read. One
 *     request is always admitted
 * @param maxUnsentBytes answers of one connection that the client has not taken yet; above it neither is the socket
 *     read nor are more answers made
 * @param idleTimeoutMs after which a silent connection is closed ({@code connections.max.idle.ms}); 0 for never
 * @param loginTimeoutMs in which a client has to be through TLS and its login, where there are any
 * @param acceptBacklog connections the system keeps until they are accepted
 * @param sendBufferBytes of the socket ({@code socket.send.buffer.bytes}); below 1: the system's choice. A small one
 *     keeps what is on its way in the processor's cache
 * @param receiveBufferBytes of the socket ({@code socket.receive.buffer.bytes}); below 1: the system's choice
 */
public record ConnectionLimits(
        int maxFrameBytes,
        long maxInFlightBytes,
        long maxUnsentBytes,
        long idleTimeoutMs,
        int loginTimeoutMs,
        int acceptBacklog,
        int sendBufferBytes,
        int receiveBufferBytes) {
    private static final long MAX_UNSENT_BYTES = 16L << 20;

    public ConnectionLimits {
        Invariants.check(maxFrameBytes > 0, "maxFrameBytes=%d", maxFrameBytes);
        Invariants.check(maxInFlightBytes > 0, "maxInFlightBytes=%d", maxInFlightBytes);
        Invariants.check(maxUnsentBytes > 0, "maxUnsentBytes=%d", maxUnsentBytes);
        Invariants.check(idleTimeoutMs >= 0, "idleTimeoutMs=%d", idleTimeoutMs);
    }

    /** The limits of a configured node. */
    public static ConnectionLimits of(BrokerConfig config) {
        ConnectionConfig connections = config.connections();
        return new ConnectionLimits(
                connections.maxRequestBytes(),
                connections.maxQueuedBytes(),
                MAX_UNSENT_BYTES,
                Math.max(0, connections.maxIdleMs()),
                connections.loginTimeoutMs(),
                connections.listenBacklog(),
                connections.sendBufferBytes(),
                connections.receiveBufferBytes());
    }
}
