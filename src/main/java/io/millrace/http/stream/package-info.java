/**
 * Streaming requests and responses with backpressure: JSON Lines in both directions, Server-Sent Events and WebSockets.
 * Each stream is owned by its connection's event loop. May depend on the other {@code http} packages but the server, on
 * service, cluster, security.access and common.
 */
@NullMarked
package io.millrace.http.stream;

import org.jspecify.annotations.NullMarked;
