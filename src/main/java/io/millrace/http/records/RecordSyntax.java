package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import io.millrace.http.JsonSyntaxError;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.StrimziValidation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the parts of a record from streamed JSON, and rejects what would be stored as something else. Stateless. */
public final class RecordSyntax {
    private static final int MAX_QUOTED_CHARS = 60;

    /** No buffer pool: acquiring a pooled buffer for each line costs more than the few allocations it saves. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
            .build();

    private RecordSyntax() {}

    /** Creates a parser for UTF-8, whose values can be {@linkplain #slice sliced}. */
    public static JsonParser parser(byte[] bytes, int from, int length) throws IOException {
        JsonParser parser = JSON.createParser(bytes, from, length);
        if (parser.currentLocation().getByteOffset() < 0) { // The parser takes NUL as a sign of UTF-16.
            throw new RequestRejectedException(ProblemCode.BAD_JSON, "The records are not valid JSON in UTF-8.");
        }
        return parser;
    }

    /** Returns the exact text of the current value. {@code from} is the offset of the parser's input in {@code bytes}. */
    public static ByteBuffer slice(JsonParser parser, byte[] bytes, int from) throws IOException {
        int start = from + (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        int end = from + (int) parser.currentLocation().getByteOffset();
        return ByteBuffer.wrap(bytes, start, trimmed(bytes, start, end) - start).slice();
    }

    public static ByteBuffer utf8(String text, String field) {
        return ByteBuffer.wrap(wellFormed(text, field).getBytes(StandardCharsets.UTF_8));
    }

    /** Rejects half of a surrogate pair, which would be stored as a question mark. */
    public static String wellFormed(String text, String field) {
        int at = 0;
        while (at < text.length()) {
            int codePoint = text.codePointAt(at);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_RECORD,
                        String.format(
                                Locale.ROOT,
                                "The %s contains the unpaired surrogate U+%X, which UTF-8 cannot represent. Send bytes as base64.",
                                field,
                                codePoint));
            }
            at += Character.charCount(codePoint);
        }
        return text;
    }

    /** Decodes base64, whose padding is optional. */
    public static ByteBuffer base64(String text, String field) {
        return decodeBase64(text).orElseThrow(() -> notBase64(text, field));
    }

    /** Returns empty unless an encoder could have written the text. Java's decoder ignores leftover bits. */
    static Optional<ByteBuffer> decodeBase64(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
        int wholeGroups = bytes.length / 3;
        String rest = Base64.getEncoder()
                .withoutPadding()
                .encodeToString(Arrays.copyOfRange(bytes, 3 * wholeGroups, bytes.length));
        return text.startsWith(rest, 4 * wholeGroups) ? Optional.of(ByteBuffer.wrap(bytes)) : Optional.empty();
    }

    static RequestRejectedException notBase64(String text, String field) {
        String example = text.length() > MAX_QUOTED_CHARS
                ? ""
                : " To store the text \"%s\", send \"%s\"."
                        .formatted(text, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        return new RequestRejectedException(
                ProblemCode.BAD_BASE64,
                "The " + field
                        + " is not valid base64. Use the standard alphabet, with padding and without line breaks."
                        + example);
    }

    /** Adds the position of a record to its error. */
    public static RequestRejectedException inRecord(int index, Problem problem) {
        return new RequestRejectedException(new Problem(
                problem.code(), "In records[" + index + "]: " + problem.detail(), problem.strimziMessages()));
    }

    /** A number ends at the next token, so its range may include trailing whitespace. */
    private static int trimmed(byte[] bytes, int start, int end) {
        int trimmed = end;
        while (trimmed > start && isBlank(bytes[trimmed - 1])) {
            trimmed--;
        }
        return trimmed;
    }

    private static boolean isBlank(byte character) {
        return character == ' ' || character == '\n' || character == '\r' || character == '\t';
    }

    /** Returns the current token as an integer from 0 to {@code most}. */
    public static long number(JsonParser parser, String field, long most) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            long value = parser.getLongValue();
            if (value >= 0 && value <= most) {
                return value;
            }
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_RECORD, "The record " + field + " must be an integer between 0 and " + most + ".");
    }

    /** Rejects a token that is not the wanted object, array or string. */
    public static void expect(
            JsonParser parser, @Nullable JsonToken found, JsonToken wanted, String what, long firstLine)
            throws IOException {
        if (found != wanted) {
            String expected = wanted == JsonToken.START_OBJECT
                    ? "an object"
                    : wanted == JsonToken.START_ARRAY ? "an array" : "a string";
            JsonLocation place = parser.currentTokenLocation();
            throw new RequestRejectedException(
                    ProblemCode.BAD_RECORD,
                    "At line " + (firstLine + place.getLineNr() - 1) + ", column " + place.getColumnNr() + ": " + what
                            + " must be " + expected + ".");
        }
    }

    /** Rejects further content. */
    public static void end(JsonParser parser, long firstLine) throws IOException {
        if (parser.nextToken() != null) {
            JsonLocation place = parser.currentTokenLocation();
            throw new RequestRejectedException(
                    ProblemCode.BAD_JSON,
                    "Unexpected content after the end of the JSON value (line " + (firstLine + place.getLineNr() - 1)
                            + ", column " + place.getColumnNr() + ").");
        }
    }

    /** Returns the error for the current field. */
    public static RequestRejectedException unknown(JsonParser parser, String where, String known) throws IOException {
        return new RequestRejectedException(
                ProblemCode.UNKNOWN_FIELD,
                "Unknown field '" + parser.currentName() + "' in " + where + ". Valid fields: " + known + ".",
                StrimziValidation.unknownProperty(parser.currentName()));
    }

    /** Returns the error for invalid JSON. */
    public static RequestRejectedException malformed(IOException failure, long firstLine) {
        return new RequestRejectedException(
                ProblemCode.BAD_JSON,
                "The records are not valid JSON: " + JsonSyntaxError.of(failure, firstLine) + ".");
    }
}
