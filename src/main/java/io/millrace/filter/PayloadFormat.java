package io.millrace.filter;

import com.fasterxml.jackson.core.JsonParser;
import io.millrace.common.text.ByteScan;
import java.io.IOException;
import java.nio.ByteBuffer;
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

    /** Starts an ANSI color sequence, as found in log lines. */
    private static final char ESCAPE = 0x1b;

    private static final String ALLOWED_CONTROL_CHARS = "\t\n\r\f";

    private final String lowerName = name().toLowerCase(Locale.ROOT);

    /** Returns the name used in APIs, such as {@code json} or {@code int64}. */
    public String lowerName() {
        return lowerName;
    }

    /** Detects the format. A JSON object takes one pass over the bytes, because the parser rejects what is not text. */
    public static PayloadFormat of(@Nullable ByteBuffer payload) {
        if (payload == null) {
            return NULL;
        }
        boolean isObject = Payloads.beginsLikeUtf8Object(payload);
        if (isObject && isJson(payload)) {
            return JSON;
        }
        PayloadFormat format = presumed(payload);
        return format == JSON && (isObject || !isJson(payload)) ? TEXT : format;
    }

    /** Like {@link #of}, but takes all text that starts like JSON for JSON. For callers that parse it anyway, or treat both alike. */
    public static PayloadFormat presumed(@Nullable ByteBuffer payload) {
        if (payload == null) {
            return NULL;
        }
        if (isText(payload)) {
            return beginsLikeJson(payload) ? JSON : TEXT;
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
        return ByteScan.matches(payload, PayloadFormat::isText);
    }

    private static boolean isText(byte[] bytes, int from, int to) {
        for (int at = ByteScan.skipText(bytes, from, to, ' ');
                at < to;
                at = ByteScan.skipText(bytes, at + 1, to, ' ')) {
            boolean isAllowed = bytes[at] == ESCAPE
                    ? at + 1 < to && bytes[at + 1] == '['
                    : ALLOWED_CONTROL_CHARS.indexOf(bytes[at]) >= 0;
            if (!isAllowed) {
                return false;
            }
        }
        return true;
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
        try (JsonParser parser = Payloads.jsonParser(payload)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException notJson) {
            return false;
        }
    }
}
