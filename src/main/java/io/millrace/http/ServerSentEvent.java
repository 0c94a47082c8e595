package io.millrace.http;

import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;

/**
 * One Server-Sent Event. Immutable by convention: the data is never modified.
 *
 * @param id empty if the client should keep the previous ID
 * @param name empty for a plain message
 * @param data UTF-8 text; may contain line breaks, which would end the event if written verbatim
 */
public record ServerSentEvent(String id, String name, Buffer data) {

    /** The data of the {@code error} event that ends a stream. */
    public record Failure(String message) {}

    /** An event without an id. */
    public static ServerSentEvent named(String name, Object fields) {
        return new ServerSentEvent("", name, ApiJson.write(fields));
    }

    public Buffer toBuffer() {
        Buffer event = Buffer.buffer(data.length() + id.length() + name.length() + 32);
        appendTo(event);
        return event;
    }

    /** Appends the event to a buffer. */
    public void appendTo(Buffer events) {
        if (!id.isEmpty()) {
            events.appendString("id: ").appendString(id).appendString("\n");
        }
        if (!name.isEmpty()) {
            events.appendString("event: ").appendString(name).appendString("\n");
        }
        int start = 0;
        for (int at = 0; at < data.length(); at++) {
            byte character = data.getByte(at);
            if (character == '\n' || character == '\r') {
                line(events, start, at);
                boolean pair = character == '\r' && at + 1 < data.length() && data.getByte(at + 1) == '\n';
                at += pair ? 1 : 0;
                start = at + 1;
            }
        }
        line(events, start, data.length());
        events.appendString("\n");
    }

    private void line(Buffer events, int start, int end) {
        events.appendString("data: ").appendBuffer(data, start, end - start).appendString("\n");
    }
}
