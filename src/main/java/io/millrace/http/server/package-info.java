/**
 * The HTTP server: sockets, routing, request bodies and their limits, health checks and security headers. It runs as
 * event-loop verticles, whose shared state is thread-safe. It knows the routes of {@code http} but not their
 * implementations.
 */
@NullMarked
package io.millrace.http.server;

import org.jspecify.annotations.NullMarked;
