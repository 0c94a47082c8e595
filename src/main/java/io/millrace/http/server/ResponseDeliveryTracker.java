package io.millrace.http.server;

import io.millrace.http.ApiHandler;
import io.millrace.http.ApiRequest;
import io.millrace.http.Route;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerResponse;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies a route, if it opts in, of responses that did not reach the client. The route is notified when the
 * connection closes during processing, so that it can stop, and again when it produces a response that cannot be
 * delivered. Owned by the connection's event loop.
 */
final class ResponseDeliveryTracker {
    private static final Logger log = LoggerFactory.getLogger(ResponseDeliveryTracker.class);

    private final HttpServerResponse response;
    private Runnable undelivered = () -> {};

    ResponseDeliveryTracker(HttpServerResponse response) {
        this.response = response;
    }

    /** Returns the request to pass to the route. */
    ApiRequest begin(Route route, ApiRequest request) {
        if (route.undelivered().isEmpty()) {
            return request;
        }
        ApiRequest named = request.withRequestId(UUID.randomUUID().toString());
        undelivered = () -> notifyUndelivered(route.undelivered().get(), named);
        response.closeHandler(gone -> {
            if (!response.ended()) {
                undelivered.run();
            }
        });
        return named;
    }

    private static void notifyUndelivered(ApiHandler told, ApiRequest request) {
        Future.succeededFuture(request)
                .compose(told::handle)
                .onFailure(unheard ->
                        log.debug("The response to {} was not delivered: {}", request.target(), unheard.getMessage()));
    }

    /**
     * Records whether the client received the route's result. An error sent in its place does not count as delivery.
     */
    void end(boolean delivered) {
        if (!delivered) {
            undelivered.run();
        }
    }
}
