package io.millrace.kafka.net;

import io.millrace.common.Invariants;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConnectionConfig;

/**
 * The per-connection limits. Immutable.
 *
 * @param maxFrameBytes the maximum request size ({@code socket.request.max.bytes})
 * @param maxInFlightBytes the limit on a connection's in-flight requests, above which the socket is not read; one
 *     request is always admitted
 * @param maxUnsentBytes the limit on responses that the client has not read, above which the socket is not read and no
 *     more responses are encoded
 * @param idleTimeoutMs the time after which an idle connection is closed ({@code connections.max.idle.ms}); 0 for never
 * @param authenticationTimeoutMs the time allowed for the TLS handshake and authentication, if the listener uses them
 * @param acceptBacklog the number of connections that the kernel queues until they are accepted
 * @param sendBufferBytes {@code socket.send.buffer.bytes}, or less than 1 for the OS default; a small buffer keeps
 *     in-flight data in the CPU cache
 * @param receiveBufferBytes {@code socket.receive.buffer.bytes}, or less than 1 for the OS default
 */
public record ConnectionLimits(
        int maxFrameBytes,
        long maxInFlightBytes,
        long maxUnsentBytes,
        long idleTimeoutMs,
        int authenticationTimeoutMs,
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

    /** Reads the limits from the broker config. */
    public static ConnectionLimits of(BrokerConfig config) {
        ConnectionConfig connections = config.connections();
        return new ConnectionLimits(
                connections.maxRequestBytes(),
                connections.maxQueuedBytes(),
                MAX_UNSENT_BYTES,
                Math.max(0, connections.maxIdleMs()),
                connections.authenticationTimeoutMs(),
                connections.listenBacklog(),
                connections.sendBufferBytes(),
                connections.receiveBufferBytes());
    }
}
