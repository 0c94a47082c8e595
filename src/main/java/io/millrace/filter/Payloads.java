package io.millrace.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Renders keys and values as human-readable text. Stateless. */
public final class Payloads {
    private static final HexFormat HEX = HexFormat.of();

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .build();

    private Payloads() {}

    /** Returns a parser that reads the payload in place if it can. */
    public static JsonParser jsonParser(ByteBuffer payload) throws IOException {
        return payload.hasArray()
                ? JSON.createParser(payload.array(), payload.arrayOffset() + payload.position(), payload.remaining())
                : JSON.createParser(bytes(payload));
    }

    /** Returns whether the payload starts with a brace, and without the zero byte that makes the parser assume UTF-16 or UTF-32. */
    public static boolean beginsLikeUtf8Object(ByteBuffer payload) {
        return payload.remaining() > 1
                && payload.get(payload.position()) == '{'
                && payload.get(payload.position() + 1) != 0;
    }

    /** Returns a copy of the bytes. */
    public static byte[] bytes(ByteBuffer payload) {
        return bytes(payload, payload.remaining());
    }

    private static byte[] bytes(ByteBuffer payload, int count) {
        byte[] bytes = new byte[count];
        payload.get(payload.position(), bytes);
        return bytes;
    }

    /**
     * Renders at most the first {@code maxBytes} of a payload: JSON and text verbatim, integers in decimal, and
     * anything else in hexadecimal. Never splits a character.
     */
    public static String text(@Nullable ByteBuffer payload, PayloadFormat format, int maxBytes) {
        if (payload == null) {
            return "";
        }
        int position = payload.position();
        return switch (format) {
            case NULL -> "";
            case JSON, TEXT -> new String(bytes(payload, wholeCharacters(payload, maxBytes)), StandardCharsets.UTF_8);
            case INT32 -> Integer.toString(payload.getInt(position));
            case INT64 -> Long.toString(payload.getLong(position));
            case BINARY -> HEX.formatHex(bytes(payload, Math.min(payload.remaining(), maxBytes)));
        };
    }

    /** Returns the length of the longest prefix of at most {@code maxBytes} that ends on a character boundary. */
    private static int wholeCharacters(ByteBuffer payload, int maxBytes) {
        if (payload.remaining() <= maxBytes) {
            return payload.remaining();
        }
        int end = maxBytes;
        while (end > 0 && (payload.get(payload.position() + end) & 0xc0) == 0x80) {
            end--;
        }
        return end;
    }
}
