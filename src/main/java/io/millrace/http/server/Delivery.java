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
 * Sees to it that a route hears of answers that did not reach their client, where it wants to. The route is told when the connection ends while
 * it works, so that it need not go on, and again when there is an answer that nobody took. Owned by the event loop of its connection.
 */
final class Delivery {
    private static final Logger log = LoggerFactory.getLogger(Delivery.class);

    private final HttpServerResponse response;
    private Runnable undelivered = () -> {};

    Delivery(HttpServerResponse response) {
        this.response = response;
    }

    /** The request as the route is to see it. */
    ApiRequest begin(Route route, ApiRequest request) {
        if (route.undelivered().isEmpty()) {
            return request;
        }
        ApiRequest named = request.named(UUID.randomUUID().toString());
        undelivered = () -> tell(route.undelivered().get(), named);
        response.closeHandler(gone -> {
            if (!response.ended()) {
                undelivered.run();
            }
        });
        return named;
    }

    private static void tell(ApiHandler told, ApiRequest request) {
        Future.succeededFuture(request)
                .compose(told::handle)
                .onFailure(unheard ->
                        log.debug("The response to {} was not delivered: {}", request.target(), unheard.getMessage()));
    }

    /** Whether the client got what the route handed over; a refusal in its place counts as nothing. */
    void end(boolean delivered) {
        if (!delivered) {
            undelivered.run();
        }
    }
}
