package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamWriteFeature;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.JsonElements;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Canonicalizes JSON keys, so that equal keys have the same bytes, map to the same partition and compact together. The
 * canonical form is the Strimzi bridge's, because both may produce to the same topic. Stateless.
 *
 * <p>There is no whitespace between tokens. Only quotes, backslashes, control characters and characters above U+FFFF
 * (as surrogate pairs) are escaped. Numbers with a fraction or an exponent are printed as Java doubles. A duplicate
 * field keeps its first position and its last value.
 */
final class JsonKey {
    private static final int FIRST_OF_FOUR_BYTES = 0xF0;

    /** A key is parsed into a tree. */
    private static final int MAX_ELEMENTS = 100_000;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private JsonKey() {}

    /** Returns the canonical form of a valid JSON key. Most keys are already canonical and are returned unchanged. */
    static ByteBuffer canonicalize(ByteBuffer json) throws IOException {
        return isPlain(json) ? json : rewritten(json);
    }

    /** Returns whether this is a string without escapes or a number with only digits. */
    private static boolean isPlain(ByteBuffer json) {
        boolean string = json.get(json.position()) == '"';
        for (int at = json.position(); at < json.limit(); at++) {
            int character = json.get(at) & 0xFF;
            boolean plain = string
                    ? character != '\\' && character < FIRST_OF_FOUR_BYTES
                    : character >= '0' && character <= '9';
            if (!plain) {
                return false;
            }
        }
        return true;
    }

    private static ByteBuffer rewritten(ByteBuffer json) throws IOException {
        if (JsonElements.count(json) > MAX_ELEMENTS) {
            throw new RequestRejectedException(
                    ProblemCode.RECORD_TOO_LARGE,
                    "The key has more than " + MAX_ELEMENTS + " JSON elements. Send it in the binary or text format.");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(json.remaining());
        byte[] source = json.array();
        try (JsonParser parser = JSON.createParser(source, json.arrayOffset() + json.position(), json.remaining());
                JsonGenerator generator = JSON.createGenerator(bytes)) {
            parser.nextToken();
            write(generator, read(parser));
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /** The parser's nesting limit bounds the recursion. */
    private static @Nullable Object read(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    String name = parser.currentName();
                    parser.nextToken();
                    fields.put(name, read(parser));
                }
                yield fields;
            }
            case START_ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(read(parser));
                }
                yield elements;
            }
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> parser.getNumberValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> null;
        };
    }

    private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        switch (value) {
            case Map<?, ?> fields -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    json.writeFieldName((String) field.getKey());
                    write(json, field.getValue());
                }
                json.writeEndObject();
            }
            case List<?> elements -> {
                json.writeStartArray();
                for (Object element : elements) {
                    write(json, element);
                }
                json.writeEndArray();
            }
            case String text -> json.writeString(text);
            case Double number -> json.writeNumber(number);
            case Number number -> json.writeNumber(number.toString());
            case Boolean truth -> json.writeBoolean(truth);
            case null, default -> json.writeNull();
        }
    }
}
