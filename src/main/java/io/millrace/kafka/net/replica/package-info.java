/**
 * Carries replication traffic on dedicated sockets. Brokers use the event bus only to tell each other where to connect.
 *
 * <pre>
 *   frame:       length 4, correlation ID 8, body
 *   first frame: length 4, token 16     sent over the event bus with host and port; a wrong token closes the connection
 * </pre>
 *
 * <p>May depend on net, protocol, replication, record and common; only the root depends on it.
 */
@NullMarked
package io.millrace.kafka.net.replica;

import org.jspecify.annotations.NullMarked;
