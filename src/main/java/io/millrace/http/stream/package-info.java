/**
 * Streaming requests and responses with backpressure: JSON Lines in both directions, Server-Sent Events and WebSockets.
 * Each stream is owned by its connection's event loop.
 */
@NullMarked
package io.millrace.http.stream;

import org.jspecify.annotations.NullMarked;
