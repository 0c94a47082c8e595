package io.millrace.http.server;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * Handles a connection after its response has been sent. An early rejection is sent while the body is still arriving,
 * and many clients read no response until they have sent everything. The rest of the body is therefore drained, within
 * limits. After a {@link ClosingResponse}, the connection is closed. Owned by the connection's event loop.
 */
final class RequestDrainer {
    /** The limits for draining a body. A client that sends more has either seen the response or will never read it. */
    static final Bounds BOUNDS = new Bounds(64 << 20, 10_000);

    /** The drain time for invalid HTTP, whose end cannot be detected. */
    private static final long UNREADABLE_MS = 1_000;
    /** Tells an HTTP/2 client to stop sending, without invalidating the response (RFC 9113, 8.1). */
    private static final long NO_ERROR = 0;

    private final Vertx vertx;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final Bounds bounds;
    private long timer = -1;
    private long restBytes;

    record Bounds(long bytes, long ms) {}

    private RequestDrainer(Vertx vertx, HttpServerRequest request, Bounds bounds) {
        this.vertx = vertx;
        this.request = request;
        this.response = request.response();
        this.bounds = bounds;
    }

    /**
     * Finishes a request after its response, whichever thread writes that. Must be called on the connection's event
     * loop.
     */
    static void after(Vertx vertx, HttpServerRequest request, Bounds bounds) {
        Context loop = vertx.getOrCreateContext();
        request.response().bodyEndHandler(answered -> {
            if (!request.isEnded() || ClosingResponse.isMarked(request.response())) {
                loop.runOnContext(later -> new RequestDrainer(vertx, request, bounds).begin());
            }
        });
    }

    private void begin() {
        if (request.isEnded()) {
            end();
            return;
        }
        boolean readable = !request.decoderResult().isFailure();
        timer = vertx.setTimer(readable ? bounds.ms() : UNREADABLE_MS, late -> abort());
        request.exceptionHandler(broken -> vertx.cancelTimer(timer))
                .endHandler(complete -> end())
                .handler(this::discard)
                .resume(); // The handler may have paused the request and abandoned it.
    }

    private void discard(Buffer rest) {
        restBytes += rest.length();
        if (restBytes > bounds.bytes()) {
            abort();
        }
    }

    private void end() {
        vertx.cancelTimer(timer);
        if (ClosingResponse.isMarked(response)) {
            request.connection().close();
        }
    }

    private void abort() {
        vertx.cancelTimer(timer);
        if (ClosingResponse.isMultiplexed(response)) {
            response.reset(NO_ERROR);
        } else {
            request.connection().close();
        }
    }
}
