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
public record ServerSentEvent(String id, String name, Buffer data) {

    private static final byte[] ID = "id: ".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DATA = "data: ".getBytes(StandardCharsets.US_ASCII);
    private static final byte LINE_END = '\n';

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
            events.appendBytes(ID).appendString(id).appendByte(LINE_END);
        }
        if (!name.isEmpty()) {
            events.appendString("event: ").appendString(name).appendByte(LINE_END);
        }
        int start = 0;
        for (int at = skipPrintable(0); at < data.length(); at = skipPrintable(at + 1)) {
            byte character = data.getByte(at);
            if (character == '\n' || character == '\r') {
                line(events, start, at);
                boolean pair = character == '\r' && at + 1 < data.length() && data.getByte(at + 1) == '\n';
                at += pair ? 1 : 0;
                start = at + 1;
            }
        }
        line(events, start, data.length());
        events.appendByte(LINE_END);
    }

    /** Skips eight bytes at a time while none of them is a control character. */
    private int skipPrintable(int from) {
        int at = from;
        while (at <= data.length() - Long.BYTES && !ByteScan.hasByteBelow(data.getLong(at), ' ')) {
            at += Long.BYTES;
        }
        return at;
    }

    private void line(Buffer events, int start, int end) {
        events.appendBytes(DATA).appendBuffer(data, start, end - start).appendByte(LINE_END);
    }
}
