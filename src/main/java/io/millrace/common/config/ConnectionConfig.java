package io.millrace.common.config;

/**
 * Typed client connection configs. Immutable.
 *
 * @param maxRequestBytes the maximum size of one request
 * @param sendBufferBytes -1 for the OS default
 * @param receiveBufferBytes -1 for the OS default
 * @param listenBacklog the number of connections that the OS queues until they are accepted
 * @param maxQueuedBytes the limit on in-flight requests of one connection
 * @param maxQueuedBytesOfNode the limit on in-flight requests of all connections; -1 derives it from the direct memory
 *     size
 * @param maxSpoolBytes the limit on incomplete requests spooled to disk
 * @param maxResponseBytesOfNode the limit on responses that clients have not read yet; -1 derives it from the direct
 *     memory size
 * @param maxCount the maximum number of concurrent connections
 * @param maxCountPerIp the maximum number of concurrent connections from one IP address
 * @param maxCountOverrides the hosts with another maximum, as {@code host:count} pairs
 * @param maxIdleMs the idle timeout; negative to disable it
 * @param authenticationTimeoutMs the time within which a client must complete the TLS handshake and authentication
 * @param maxTrackingBytes the heap for the list of clients; -1 derives it from the heap size
 */
public record ConnectionConfig(
        int maxRequestBytes,
        int sendBufferBytes,
        int receiveBufferBytes,
        int listenBacklog,
        int maxQueuedBytes,
        long maxQueuedBytesOfNode,
        long maxSpoolBytes,
        long maxResponseBytesOfNode,
        int maxCount,
        int maxCountPerIp,
        String maxCountOverrides,
        long maxIdleMs,
        int authenticationTimeoutMs,
        long maxTrackingBytes) {
    static ConnectionConfig of(ConfigValues values) {
        return new ConnectionConfig(
                values.integer("socket.request.max.bytes"),
                values.integer("socket.send.buffer.bytes"),
                values.integer("socket.receive.buffer.bytes"),
                values.integer("socket.listen.backlog.size"),
                values.integer("queued.max.request.bytes.per.connection"),
                values.number("queued.max.request.bytes"),
                values.number("queued.max.request.spool.bytes"),
                values.number("queued.max.response.bytes"),
                values.integer("max.connections"),
                values.integer("max.connections.per.ip"),
                values.text("max.connections.per.ip.overrides").orElse(""),
                values.number("connections.max.idle.ms"),
                values.integer("login.timeout.ms"),
                values.number("client.tracking.max.bytes"));
    }
}
