package io.millrace.http.server;

import io.vertx.core.http.HttpServerResponse;

/**
 * Marks a response as the last on its connection, because the rest of its request may still be arriving. HTTP/2 closes
 * only the stream, and treats a response with a Connection header as malformed (RFC 9113). Stateless.
 */
final class ClosingResponse {
    private static final int NO_STREAM = -1;

    private ClosingResponse() {}

    /** Marks a response whose headers have not been written yet, and returns it. */
    static HttpServerResponse mark(HttpServerResponse response) {
        return isMultiplexed(response) ? response : response.putHeader("Connection", "close");
    }

    /** Returns whether a response is marked. */
    static boolean isMarked(HttpServerResponse response) {
        return "close".equals(response.headers().get("Connection"));
    }

    /** Returns whether a response is on a multiplexed connection. */
    static boolean isMultiplexed(HttpServerResponse response) {
        return response.streamId() != NO_STREAM;
    }
}
