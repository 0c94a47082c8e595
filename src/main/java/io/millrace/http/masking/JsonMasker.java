package io.millrace.http.masking;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.Payloads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Copies a JSON object or array with some of its fields masked. A field in an array is masked in every element. Confined to one payload. */
final class JsonMasker {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser parser;
    private final JsonGenerator json;
    private final Consumer<String> onName;
    private boolean hasMasked;

    record Result(ByteBuffer json, boolean hasMasked) {}

    private JsonMasker(JsonParser parser, JsonGenerator json, Consumer<String> onName) {
        this.parser = parser;
        this.json = json;
        this.onName = onName;
    }

    /**
     * Returns empty if the payload is not a single object or array.
     *
     * @param onName receives the names among which a rule looked for its field
     */
    static Optional<Result> mask(
            ByteBuffer payload, List<MaskRule> rules, FieldHistory history, Consumer<String> onName) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(payload.remaining());
        try (JsonParser parser = JSON.createParser(Payloads.bytes(payload));
                JsonGenerator json = JSON.createGenerator(bytes)) {
            JsonToken first = parser.nextToken();
            if (first == null || !first.isStructStart()) {
                return Optional.empty();
            }
            JsonMasker masker = new JsonMasker(parser, json, onName);
            masker.copy(rules, history);
            json.flush();
            return parser.nextToken() == null
                    ? Optional.of(new Result(ByteBuffer.wrap(bytes.toByteArray()), masker.hasMasked))
                    : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    /** Copies the parser's current value, preserving the text of numbers. */
    private void copy(List<MaskRule> rules, FieldHistory history) throws IOException {
        JsonToken token = parser.currentToken();
        if (!rules.isEmpty() && hides(rules, token)) {
            parser.skipChildren();
            json.writeString(HiddenFields.MASK);
            hasMasked = true;
        } else if (token == JsonToken.START_OBJECT) {
            copyObject(rules, rules.isEmpty() ? FieldHistory.NONE : history);
        } else if (token == JsonToken.START_ARRAY) {
            json.writeStartArray();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                copy(rules, history);
            }
            json.writeEndArray();
        } else if (token.isNumeric()) {
            json.writeNumber(parser.getText());
        } else {
            json.copyCurrentEvent(parser);
        }
    }

    /** A string in place of an object may be that object in serialized form. */
    private static boolean hides(List<MaskRule> rules, JsonToken token) {
        return token == JsonToken.VALUE_STRING
                || rules.stream().anyMatch(token.isStructStart() ? MaskRule::hidesEverything : MaskRule::isReached);
    }

    private void copyObject(List<MaskRule> rules, FieldHistory declared) throws IOException {
        json.writeStartObject();
        FieldHistory history = declared;
        boolean isAny = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            json.writeFieldName(name);
            parser.nextToken();
            if (!rules.isEmpty()) {
                onName.accept(name);
            }
            List<MaskRule> inner = MaskRule.inside(rules, name, history);
            if (name.equals(FieldHistory.TYPE_PROPERTY)) {
                isAny = true;
                history = history.withType(parser.getText());
            } else if (isAny && name.equals("value")) {
                // Protobuf's Any wraps a message in "value": as base64 if its type is unknown.
                inner = Stream.concat(rules.stream().filter(rule -> !rule.isReached()), inner.stream())
                        .distinct()
                        .toList();
            }
            copy(inner, history.inside(name));
        }
        json.writeEndObject();
    }
}
