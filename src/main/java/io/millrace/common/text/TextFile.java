package io.millrace.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a small text file in UTF-8 or UTF-16, with or without a byte order mark. Stateless. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws UnreadableTextException if the file is in another encoding; the message does not quote the text
     */
    public static String read(Path file) throws IOException {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8(file))).toString();
        } catch (CharacterCodingException notUtf8) {
            throw new UnreadableTextException("it is not valid UTF-8 or UTF-16. Save " + file + " as UTF-8");
        }
    }

    /** Like {@link #read}, but replaces invalid UTF-8 with U+FFFD. For formats with comments, which may be in any code page. */
    public static String readLeniently(Path file) throws IOException {
        return new String(utf8(file), UTF_8);
    }

    /**
     * Returns the first line of a stream, without waiting for its end. Empty if the stream has no text.
     *
     * @throws CharacterCodingException if the stream is in another encoding
     */
    public static Optional<String> firstLine(InputStream in) throws IOException {
        InputStream utf8 = new TranscodingInputStream(in, Utf8Transcoder.ofText(Optional.empty()));
        return Optional.ofNullable(new BufferedReader(new InputStreamReader(utf8, UTF_8.newDecoder())).readLine());
    }

    private static byte[] utf8(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new TranscodingInputStream(in, Utf8Transcoder.ofText(Optional.empty())).readAllBytes();
        }
    }
}
