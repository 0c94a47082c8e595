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
import java.util.stream.IntStream;

/** Reads a small text file in UTF-8 or UTF-16, with or without a byte order mark. Stateless. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws UnreadableTextException if the file is in another encoding; the message does not quote the text
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file), file.toString());
    }

    /** Like {@link #read}, for the content of the file that an error calls {@code name}. Code pages cannot be told apart, so guessing one would silently change characters. */
    public static String decode(byte[] content, String name) throws UnreadableTextException {
        ByteBuffer utf8 = ByteBuffer.wrap(toUtf8(content));
        try {
            return UTF_8.newDecoder().decode(utf8).toString();
        } catch (CharacterCodingException notUtf8) {
            long line = 1
                    + IntStream.range(0, utf8.position())
                            .filter(at -> utf8.get(at) == '\n')
                            .count();
            throw new UnreadableTextException("line " + line + " is not valid UTF-8. Save " + name + " as UTF-8");
        }
    }

    /** Like {@link #decode}, but replaces invalid UTF-8 with U+FFFD. For formats with comments, which may be in any code page. */
    public static String decodeLeniently(byte[] content) throws UnreadableTextException {
        return new String(toUtf8(content), UTF_8);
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

    static byte[] toUtf8(byte[] content) throws UnreadableTextException {
        return Utf8Transcoder.ofText(Optional.empty()).all(content);
    }
}
