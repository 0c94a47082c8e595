package io.millrace.kafka.api;

import io.vertx.core.Future;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles one Kafka API key: translates the request to a service call, and its outcome to the response. Called on the
 * connection's event loop, which it must not block. A failed future means a bug; expected failures are error codes.
 *
 * @param <Q> generated request message
 * @param <R> generated response message
 */
public interface ApiHandler<Q extends ApiMessage, R extends ApiMessage> {
    Future<R> handle(RequestContext context, Q request);
}
