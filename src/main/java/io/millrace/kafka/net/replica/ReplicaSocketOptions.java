package io.millrace.kafka.net.replica;

import io.millrace.cluster.tls.MemberSockets;
import io.millrace.common.config.BrokerConfig;
import java.util.Optional;
import java.util.UUID;

/**
 * The endpoint on which a broker serves its followers, and the limits of its connections. Immutable.
 *
 * @param host this broker's address, reachable by the other brokers
 * @param port 0 for any free port
 * @param token proves that a connecting peer obtained the endpoint from this broker
 * @param maxReplyBytes the maximum size of a leader's response: the largest batch that a client can send, plus overhead
 * @param sendBufferBytes the send buffer size of sockets to followers; less than 1 for the OS default
 * @param sockets the inter-broker TLS; empty for plaintext
 */
public record ReplicaSocketOptions(
        String host, int port, UUID token, int maxReplyBytes, int sendBufferBytes, Optional<MemberSockets> sockets) {
    private static final int BATCH_OVERHEAD_BYTES = 1 << 20;

    /** Reads the options from the broker config. */
    public static ReplicaSocketOptions of(
            BrokerConfig config, String host, UUID token, Optional<MemberSockets> sockets) {
        int maxReplyBytes =
                (int) Math.min(Integer.MAX_VALUE, (long) config.connections().maxRequestBytes() + BATCH_OVERHEAD_BYTES);
        return new ReplicaSocketOptions(
                host,
                config.replicationPort(),
                token,
                maxReplyBytes,
                // Unless it is set, the OS adapts the buffer to the bandwidth and the round trip.
                config.explicit("socket.send.buffer.bytes").orElse(-1),
                sockets);
    }
}
