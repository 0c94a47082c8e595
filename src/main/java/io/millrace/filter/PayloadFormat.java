package io.millrace.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The inferred format of a key or value that has no declared one. */
public enum PayloadFormat {
    /** A null key or the value of a tombstone. */
    NULL,
    /** A single JSON object or array. */
    JSON,
    /** Printable UTF-8, including plain numbers. */
    TEXT,
    /** Four bytes that are not text, read as a big-endian integer. */
    INT32,
    /** Eight bytes that are not text, read as a big-endian integer. */
    INT64,
    /** Anything else. */
    BINARY;

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final int WINDOW_CHARS = 1024;

    /** Starts an ANSI color sequence, as found in log lines. */
    private static final char ESCAPE = 0x1b;

    private static final String ALLOWED_CONTROL_CHARS = "\t\n\r\f" + ESCAPE;

    /** Returns the name used in APIs, such as {@code json} or {@code int64}. */
    public String lowerName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Detects the format. This takes one pass over the bytes, and a second one if they start like JSON. */
    public static PayloadFormat of(@Nullable ByteBuffer payload) {
        if (payload == null) {
            return NULL;
        }
        if (isText(payload)) {
            return beginsLikeJson(payload) && isJson(payload) ? JSON : TEXT;
        }
        return switch (payload.remaining()) {
            case Integer.BYTES -> INT32;
            case Long.BYTES -> INT64;
            default -> BINARY;
        };
    }

    /**
     * Returns whether the bytes are UTF-8 without control characters, except for tabs, line and page breaks, ANSI
     * escapes, and 0x7F, which JSON allows in any string.
     */
    static boolean isText(ByteBuffer payload) {
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer bytes = payload.duplicate();
        CharBuffer chars = CharBuffer.allocate(Math.min(WINDOW_CHARS, payload.remaining() + 1));
        char before = 0;
        while (true) {
            CoderResult result = decoder.decode(bytes, chars, true);
            if (result.isError()) {
                return false;
            }
            for (int index = 0; index < chars.position(); index++) {
                char each = chars.get(index);
                if ((each < ' ' && ALLOWED_CONTROL_CHARS.indexOf(each) < 0) || (before == ESCAPE && each != '[')) {
                    return false;
                }
                before = each;
            }
            if (result.isUnderflow()) {
                return before != ESCAPE;
            }
            chars.clear();
        }
    }

    private static boolean beginsLikeJson(ByteBuffer payload) {
        for (int index = payload.position(); index < payload.limit(); index++) {
            byte each = payload.get(index);
            if (each > ' ') {
                return each == '{' || each == '[';
            }
        }
        return false;
    }

    private static boolean isJson(ByteBuffer payload) {
        byte[] bytes = Payloads.bytes(payload);
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException notJson) {
            return false;
        }
    }
}
