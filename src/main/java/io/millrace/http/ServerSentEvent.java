package io.millrace.http;

import io.millrace.common.text.ByteScan;
import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/**
 * One Server-Sent Event. Immutable by convention: the data is never modified.
 *
 * @param id empty if the client should keep the previous ID
 * @param name empty for a plain message
 * @param data UTF-8 text; may contain line breaks, which would end the event if written verbatim
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared or modified.
public record ServerSentEvent(String id, String name, byte[] data) {

    private static final byte[] ID = "id: ".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DATA = "data: ".getBytes(StandardCharsets.US_ASCII);
    private static final byte LINE_END = '\n';

    /** The data of the {@code error} event that ends a stream. */
    public record Failure(String message) {}

    /** An event without an id. */
    public static ServerSentEvent named(String name, Object fields) {
        return new ServerSentEvent("", name, ApiJson.bytes(fields));
    }

    public Buffer toBuffer() {
        Buffer event = Buffer.buffer(data.length + id.length() + name.length() + 32);
        appendTo(event);
        return event;
    }

    /** Appends the event to a buffer. */
    public void appendTo(Buffer events) {
        if (!id.isEmpty()) {
            events.appendBytes(ID).appendString(id).appendByte(LINE_END);
        }
        if (!name.isEmpty()) {
            events.appendString("event: ").appendString(name).appendByte(LINE_END);
        }
        int start = 0;
        for (int at = nextControl(0); at < data.length; at = nextControl(at + 1)) {
            byte character = data[at];
            if (character == '\n' || character == '\r') {
                line(events, data, start, at);
                boolean pair = character == '\r' && at + 1 < data.length && data[at + 1] == '\n';
                at += pair ? 1 : 0;
                start = at + 1;
            }
        }
        line(events, data, start, data.length);
        events.appendByte(LINE_END);
    }

    private int nextControl(int from) {
        return ByteScan.findBelow(data, from, data.length, ' ');
    }

    private static void line(Buffer events, byte[] bytes, int start, int end) {
        events.appendBytes(DATA).appendBytes(bytes, start, end - start).appendByte(LINE_END);
    }
}
