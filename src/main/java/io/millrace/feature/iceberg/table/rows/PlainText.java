package io.millrace.feature.iceberg.table.rows;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Detects whether schemaless bytes are text. Stateless. */
final class PlainText {
    private static final byte ESCAPE = 0x1b;
    private static final String ALLOWED_CONTROL_CHARS = "\t\n\r\f" + (char) ESCAPE;

    private PlainText() {}

    /** Returns whether the bytes are UTF-8 with no control characters other than those common in text. */
    static boolean isText(byte[] bytes) {
        for (byte each : bytes) {
            if (each >= 0 && each < ' ' && ALLOWED_CONTROL_CHARS.indexOf(each) < 0) {
                return false;
            }
        }
        return isUtf8(bytes);
    }

    static boolean isUtf8(byte[] bytes) {
        for (byte each : bytes) {
            if (each < 0) {
                return isStrictUtf8(bytes);
            }
        }
        return true;
    }

    private static boolean isStrictUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException malformed) {
            return false;
        }
    }
}
