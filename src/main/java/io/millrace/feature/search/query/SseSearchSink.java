package io.millrace.feature.search.query;

import io.millrace.http.MediaTypes;
import io.millrace.http.ServerSentEvent;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;

/** Sends matches and progress as Server-Sent Events. Owned by the connection's event loop. */
final class SseSearchSink extends ResponseSink {
    SseSearchSink(HttpServerResponse response) {
        super(response, MediaTypes.EVENT_STREAM);
    }

    @Override
    public void match(Match match, String id) {
        append("match", Buffer.buffer(match.json()), id);
    }

    @Override
    public void progress(JsonObject progress, String id) {
        append("progress", progress.toBuffer(), id);
        flush();
    }

    @Override
    void writeTrailer(JsonObject done, String id) {
        append("done", done.toBuffer(), id);
    }

    private void append(String name, Buffer fields, String id) {
        new ServerSentEvent(id, name, fields).appendTo(pending());
    }
}
