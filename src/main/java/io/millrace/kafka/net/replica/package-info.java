/**
 * Carries replica fetches between brokers, on a dedicated socket or over the event bus. {@link
 * io.millrace.kafka.net.replica.RoutingReplicaTransport} chooses between them for each leader.
 *
 * <pre>
 *   socket frame: length 4, correlation ID 8, body     a frame without a body is a ping, and is echoed
 *   first frame:  length 4, token 16                   sent over the event bus with host and port; a wrong token closes the connection
 * </pre>
 *
 * <p>{@code BusRequest} describes the messages on the event bus.
 */
@NullMarked
package io.millrace.kafka.net.replica;

import org.jspecify.annotations.NullMarked;
