package io.millrace.feature.search.query;

import io.millrace.http.StreamRoute;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;

/**
 * The base class of both search response formats, which are written incrementally. Owned by the connection's event
 * loop.
 */
abstract class ResponseSink implements SearchSink {
    private final HttpServerResponse response;
    private Buffer pending = Buffer.buffer();

    ResponseSink(HttpServerResponse response, String mediaType) {
        this.response = response;
        StreamRoute.begin(response, mediaType);
    }

    final Buffer pending() {
        return pending;
    }

    @Override
    public final void flush() {
        if (pending.length() > 0 && isOpen()) {
            response.write(pending);
        }
        pending = Buffer.buffer();
    }

    private boolean isOpen() {
        return !response.ended() && !response.closed();
    }

    /** Appends the trailer, if there is one. */
    abstract void writeTrailer(SearchStatus done, String id);

    @Override
    public final void done(SearchStatus done, String id) {
        writeTrailer(done, id);
        flush();
        if (isOpen()) {
            response.end();
        }
    }

    @Override
    public final boolean isFull() {
        return !isOpen() || response.writeQueueFull();
    }

    @Override
    public final void onDrain(Runnable drained) {
        response.drainHandler(ignored -> drained.run());
    }

    @Override
    public final void onEnd(Runnable ended) {
        response.endHandler(ignored -> ended.run());
        response.closeHandler(ignored -> ended.run());
        response.exceptionHandler(ignored -> ended.run());
    }
}
