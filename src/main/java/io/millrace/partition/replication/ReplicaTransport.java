package io.millrace.partition.replication;

import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * The transport for replica fetch requests and responses between brokers. No other code knows how the bytes are
 * carried.
 *
 * <ol>
 * <li>A request or its response may be lost or delayed, in which case the future fails. The timeout starts when a
 *     transport has been chosen, and may start again whenever a part of the response arrives.
 * <li>Requests from one broker to another usually arrive in order; receivers must verify it.
 * <li>Futures complete and handlers run on the calling context. All requests to one broker are sent from one context.
 * <li>The receiver of a message must release it. Sending a message transfers its ownership.
 * </ol>
 */
public interface ReplicaTransport {
    /** Sends a request to a broker. */
    Future<ReceivedMessage> request(int nodeId, ByteBuffer request, long timeoutMs);

    /** Immediately fails the in-flight requests to a broker that left the cluster or is no longer needed. */
    void disconnect(int nodeId);

    /**
     * Starts serving requests from other brokers with {@code handler}.
     *
     * @param handler must not access the request buffer after it returns
     */
    Future<Void> serve(Function<ByteBuffer, Future<OutgoingMessage>> handler);

    /** Stops serving requests. */
    Future<Void> stop();
}
