package io.millrace.common.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Reads a file of {@code key=value} lines in UTF-8 or UTF-16, with or without a byte order mark. Stateless.
 *
 * <p>Comments in a legacy code page are ignored. A value in a legacy code page is rejected, because the code page is
 * unknown.
 */
public final class PropertiesFile {
    /** Any backslash except a line continuation. */
    private static final Pattern BACKSLASH = Pattern.compile("\\\\(?!\\R)");

    private PropertiesFile() {}

    /**
     * Reads the entries. Keys are trimmed; values are not, because whitespace may be part of a password.
     *
     * @throws UnreadableTextException if a value cannot be decoded
     */
    public static Map<String, String> read(Path file) throws IOException {
        return parse(Files.readAllBytes(file));
    }

    /** Like {@link #read}, but keeps backslashes in values instead of interpreting them as escapes. */
    static Map<String, String> readVerbatim(Path file) throws IOException {
        return parse(Files.readAllBytes(file), text -> BACKSLASH.matcher(text).replaceAll("$0$0"));
    }

    static Map<String, String> parse(byte[] bytes) throws IOException {
        return parse(bytes, UnaryOperator.identity());
    }

    private static Map<String, String> parse(byte[] bytes, UnaryOperator<String> prepared) throws IOException {
        byte[] utf8 = TextFile.toUtf8(bytes);
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(prepared.apply(text(utf8))));
        } catch (IllegalArgumentException badEscape) {
            throw new UnreadableTextException(
                    "a \\u escape is not followed by four hexadecimal digits. In a path, use double backslashes"
                            + " or forward slashes");
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String name : properties.stringPropertyNames()) {
            values.put(Whitespace.strip(name), properties.getProperty(name));
        }
        return values;
    }

    private static String text(byte[] utf8) throws UnreadableTextException {
        StringBuilder text = new StringBuilder(utf8.length);
        int number = 1;
        int start = 0;
        for (int at = 0; at <= utf8.length; at++) {
            if (at == utf8.length || utf8[at] == '\n') {
                text.append(line(ByteBuffer.wrap(utf8, start, at - start), number++))
                        .append('\n');
                start = at + 1;
            }
        }
        return text.toString();
    }

    private static String line(ByteBuffer bytes, int number) throws UnreadableTextException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException notUtf8) {
            String line = StandardCharsets.ISO_8859_1.decode(bytes).toString();
            String seen = line.strip();
            if (seen.startsWith("#") || seen.startsWith("!")) {
                return line;
            }
            throw new UnreadableTextException("line " + number
                    + " is not valid UTF-8. Save the file as UTF-8, or escape the character as \\uXXXX");
        }
    }
}
