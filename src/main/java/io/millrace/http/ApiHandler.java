package io.millrace.http;

import io.vertx.core.Future;

/**
 * Handles the requests of one route. Called on any event loop; may throw {@link RequestRejectedException} while parsing the
 * request.
 */
@FunctionalInterface
public interface ApiHandler {
    Future<ApiReply> handle(ApiRequest request);
}
