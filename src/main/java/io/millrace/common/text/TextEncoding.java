package io.millrace.common.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The encoding of a text, as detected from its first bytes. Immutable.
 *
 * @param bomBytes the length of the byte order mark, which is not part of the text
 * @param certain false if there is no byte order mark and UTF-16 was inferred from zero bytes, which binary data may also
 *     contain
 */
public record TextEncoding(Charset charset, int bomBytes, boolean certain) {
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");

    /** UTF-8 without a byte order mark. */
    static final TextEncoding PLAIN = new TextEncoding(StandardCharsets.UTF_8, 0, true);

    /**
     * Detects the encoding from the first bytes.
     *
     * @param ended whether the input ends after these bytes
     * @return empty if more bytes are needed
     */
    public static Optional<TextEncoding> detect(byte[] bytes, int length, boolean ended) {
        int first = at(bytes, length, 0);
        int second = at(bytes, length, 1);
        boolean begunMark = first == 0xEF || first == 0xFE || first == 0xFF || first == 0;
        if (!ended && (length < 2 || (length < 4 && begunMark))) {
            return length == 1 && first == '\n' ? Optional.of(PLAIN) : Optional.empty();
        }
        int third = at(bytes, length, 2);
        int fourth = at(bytes, length, 3);
        if (first == 0xEF && second == 0xBB && third == 0xBF) {
            return withBom(StandardCharsets.UTF_8, 3);
        }
        if (first == 0xFF && second == 0xFE) {
            return third == 0 && fourth == 0 ? withBom(UTF_32LE, 4) : withBom(StandardCharsets.UTF_16LE, 2);
        }
        if (first == 0xFE && second == 0xFF) {
            return withBom(StandardCharsets.UTF_16BE, 2);
        }
        if (first == 0 && second == 0 && third == 0xFE && fourth == 0xFF) {
            return withBom(UTF_32BE, 4);
        }
        if (first > 0 && second == 0) {
            return Optional.of(new TextEncoding(StandardCharsets.UTF_16LE, 0, false));
        }
        return Optional.of(first == 0 && second > 0 ? new TextEncoding(StandardCharsets.UTF_16BE, 0, false) : PLAIN);
    }

    private static Optional<TextEncoding> withBom(Charset charset, int bomBytes) {
        return Optional.of(new TextEncoding(charset, bomBytes, true));
    }

    /** Returns an unsigned byte, or -1 past the end. */
    private static int at(byte[] bytes, int length, int index) {
        return index < length ? bytes[index] & 0xFF : -1;
    }
}
