package io.millrace.config;

/**
 * Settings of connections of clients, typed. Immutable.
 *
 * @param maxRequestBytes of one request
 * @param sendBufferBytes -1: the system's default
 * @param receiveBufferBytes -1: the system's default
 * @param listenBacklog connections the system keeps until they are accepted
 * @param maxQueuedBytes requests of one connection that are not answered yet
 * @param maxQueuedBytesOfNode the same of all connections; -1: derived from the direct memory
 * @param maxSpoolBytes incomplete requests that are kept on disk
 * @param maxResponseBytesOfNode responses that clients have not read yet; -1: derived from the direct memory
 * @param maxCount connections at the same time
 * @param maxCountPerIp the same from one address
 * @param maxIdleMs below 0: never closed for being idle
 * @param loginTimeoutMs time in which a client has to be through TLS and its login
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
        long maxIdleMs,
        int loginTimeoutMs) {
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
                values.number("connections.max.idle.ms"),
                values.integer("login.timeout.ms"));
    }
}
