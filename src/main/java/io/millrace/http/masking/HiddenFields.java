package io.millrace.http.masking;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.common.text.FieldNames;
import io.millrace.filter.Payloads;
import io.millrace.log.record.RecordHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A topic's masked fields, and their removal from keys, values and headers. It errs on the side of masking: names match
 * regardless of case and hyphens, a field in an array is masked in every element, and an unstructured payload such as
 * plain text is masked entirely. Immutable.
 *
 * @param key the key's masked fields as dotted paths; an empty path means the whole key
 */
public record HiddenFields(List<String> key, List<String> value, List<String> headers) {
    /** The replacement for a masked value. */
    static final String MASK = "***";

    /** Masks everything. Used if the config cannot be parsed. */
    static final HiddenFields ALL = new HiddenFields(List.of(""), List.of(""), List.of(""));

    private static final JsonFactory JSON = new JsonFactory();
    private static final String DOT = ".";

    public HiddenFields {
        key = List.copyOf(key);
        value = List.copyOf(value);
        headers = List.copyOf(headers);
    }

    /** Parses a config that lists fields. If it is malformed, everything is masked. */
    public static HiddenFields parse(String config) {
        return FieldNames.read(config).map(HiddenFields::of).orElse(ALL);
    }

    /** Returns the fields that either instance masks. */
    public HiddenFields plus(HiddenFields other) {
        return new HiddenFields(
                Stream.concat(key.stream(), other.key.stream()).toList(),
                Stream.concat(value.stream(), other.value.stream()).toList(),
                Stream.concat(headers.stream(), other.headers.stream()).toList());
    }

    public boolean isEmpty() {
        return key.isEmpty() && value.isEmpty() && headers.isEmpty();
    }

    /** Creates an instance from paths that each start at {@code key}, {@code value} or {@code headers}. */
    static HiddenFields of(List<List<String>> fields) {
        return new HiddenFields(below("key", fields), below("value", fields), below("headers", fields));
    }

    private static List<String> below(String root, List<List<String>> fields) {
        return fields.stream()
                .filter(field -> field.get(0).equals(root))
                .map(HiddenFields::joined)
                .toList();
    }

    /** Names can contain dots, so {@code a["b.c"]} and {@code a.b.c} are treated as the same field. */
    private static String joined(List<String> field) {
        return folded(String.join(DOT, field.subList(1, field.size())));
    }

    private static String folded(String name) {
        return name.toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT)
                .replace("_", "")
                .replace("-", "");
    }

    /** Hides the whole key or value if any field of it is hidden. */
    public HiddenFields whole() {
        return new HiddenFields(key.isEmpty() ? key : ALL.key, value.isEmpty() ? value : ALL.value, headers);
    }

    /** Returns whether a field in a filter is masked or is nested in a masked field. */
    boolean isHidden(List<String> field) {
        List<String> hidden = switch (field.get(0)) {
            case "key" -> key;
            case "value" -> value;
            default -> headers;
        };
        String asked = joined(field);
        return hidden.stream().anyMatch(each -> each.isEmpty() || (asked + DOT).startsWith(each + DOT));
    }

    public @Nullable ByteBuffer key(@Nullable ByteBuffer payload) {
        return without(key, payload);
    }

    public @Nullable ByteBuffer value(@Nullable ByteBuffer payload) {
        return without(value, payload);
    }

    public List<RecordHeader> headers(List<RecordHeader> all) {
        return headers.isEmpty()
                ? all
                : all.stream()
                        .map(header -> header.value() == null
                                        || below(headers, header.key()).isEmpty()
                                ? header
                                : new RecordHeader(header.key(), mask()))
                        .toList();
    }

    private static ByteBuffer mask() {
        return ByteBuffer.wrap(MASK.getBytes(StandardCharsets.UTF_8));
    }

    private static @Nullable ByteBuffer without(List<String> hidden, @Nullable ByteBuffer payload) {
        return payload == null || hidden.isEmpty()
                ? payload
                : json(hidden, payload).orElseGet(HiddenFields::mask);
    }

    /** Returns a JSON object or array with these fields masked, or empty for any other payload. */
    private static Optional<ByteBuffer> json(List<String> hidden, ByteBuffer payload) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(payload.remaining());
        try (JsonParser parser = JSON.createParser(Payloads.bytes(payload));
                JsonGenerator json = JSON.createGenerator(bytes)) {
            JsonToken first = parser.nextToken();
            if (hidden.contains("") || (first != JsonToken.START_OBJECT && first != JsonToken.START_ARRAY)) {
                return Optional.empty();
            }
            copy(parser, json, hidden);
            if (parser.nextToken() != null) {
                return Optional.empty();
            }
        } catch (IOException notJson) {
            return Optional.empty();
        }
        return Optional.of(ByteBuffer.wrap(bytes.toByteArray()));
    }

    /** Copies the parser's current value, preserving the text of numbers. */
    private static void copy(JsonParser parser, JsonGenerator json, List<String> hidden) throws IOException {
        JsonToken token = parser.currentToken();
        if (hidden.contains("") || (token == JsonToken.VALUE_STRING && !hidden.isEmpty())) {
            // A string in place of an object may be that object in serialized form.
            parser.skipChildren();
            json.writeString(MASK);
        } else if (token == JsonToken.START_OBJECT) {
            json.writeStartObject();
            boolean isAny = false;
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                json.writeFieldName(name);
                parser.nextToken();
                // Protobuf's Any wraps a message in "value": as base64 if its type is unknown.
                boolean isWrapper = isAny && name.equals("value");
                copy(
                        parser,
                        json,
                        isWrapper
                                ? Stream.concat(hidden.stream(), below(hidden, name).stream())
                                        .toList()
                                : below(hidden, name));
                isAny |= name.equals("@type");
            }
            json.writeEndObject();
        } else if (token == JsonToken.START_ARRAY) {
            json.writeStartArray();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                copy(parser, json, hidden);
            }
            json.writeEndArray();
        } else if (token == JsonToken.VALUE_NUMBER_INT || token == JsonToken.VALUE_NUMBER_FLOAT) {
            json.writeNumber(parser.getText());
        } else {
            json.copyCurrentEvent(parser);
        }
    }

    /** Returns the masked paths inside the field with this name. */
    private static List<String> below(List<String> hidden, String name) {
        String folded = folded(name);
        return hidden.stream()
                .flatMap(field -> field.isEmpty() || field.equals(folded)
                        ? Stream.of("")
                        : field.startsWith(folded + DOT)
                                ? Stream.of(field.substring(folded.length() + 1))
                                : Stream.empty())
                .toList();
    }
}
