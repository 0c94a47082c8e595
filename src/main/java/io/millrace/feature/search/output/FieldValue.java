package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.FieldHistory.Substitute;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A JSON key or value, or a part of one, with the spelling that it has in the record. It has the fields that a filter sees: the
 * last of two with one name, and the renamed fields and defaults of later schemas. Confined to one record.
 */
final class FieldValue {
    private final ByteBuffer json;
    private FieldHistory history;

    /** The fields by name, or the elements by index. Parsed on demand. */
    private @Nullable Map<Object, FieldValue> children;

    private FieldValue(ByteBuffer json, FieldHistory history) {
        this.json = json;
        this.history = history;
    }

    /** Returns empty unless the whole payload is one JSON object or array. */
    static Optional<FieldValue> of(@Nullable ByteBuffer payload, FieldHistory history) {
        return Optional.ofNullable(payload)
                .filter(present -> PayloadFormat.of(present) == PayloadFormat.JSON)
                .map(present -> new FieldValue(present.slice(), history));
    }

    ByteBuffer json() {
        return json;
    }

    /** Returns the characters of a string, and the JSON of anything else. */
    String text() {
        try (JsonParser parser = Payloads.jsonParser(json)) {
            return parser.nextToken() == JsonToken.VALUE_STRING ? parser.getText() : spelling();
        } catch (IOException beyondParserLimits) {
            return spelling();
        }
    }

    private String spelling() {
        return Payloads.text(json, PayloadFormat.JSON, Integer.MAX_VALUE);
    }

    /** @param step a field name or an array index */
    Optional<FieldValue> child(Object step) {
        if (children == null) {
            children = parse();
        }
        Map<Object, FieldValue> written = children;
        if (written.containsKey(step) || !(step instanceof String name) || json.get(0) != '{') {
            return Optional.ofNullable(written.get(step));
        }
        return history.substituteFor(
                        name, written.keySet().stream().map(String::valueOf).collect(Collectors.toSet()))
                .map(substitute -> switch (substitute) {
                    case Substitute.Renamed(String writtenName) -> written.get(writtenName);
                    case Substitute.Default(String text) ->
                        new FieldValue(StandardCharsets.UTF_8.encode(text), FieldHistory.NONE);
                });
    }

    private Map<Object, FieldValue> parse() {
        Map<Object, FieldValue> found = new HashMap<>();
        try (JsonParser parser = Payloads.jsonParser(json)) {
            JsonToken start = parser.nextToken();
            if (start == JsonToken.START_ARRAY) {
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    found.put(found.size(), new FieldValue(current(parser), history));
                }
            } else if (start == JsonToken.START_OBJECT) {
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    JsonToken token = parser.nextToken();
                    FieldValue field = new FieldValue(
                            current(parser), token.isStructStart() ? history.inside(name) : FieldHistory.NONE);
                    found.put(name, field);
                    if (token == JsonToken.VALUE_STRING && name.equals(FieldHistory.TYPE_PROPERTY)) {
                        history = history.withType(field.text());
                    }
                }
            }
            return found;
        } catch (IOException notJson) {
            return new HashMap<>();
        }
    }

    /** Returns the bytes of the value at which the parser is, and moves it to their end. */
    private ByteBuffer current(JsonParser parser) throws IOException {
        int begin = (int) parser.currentTokenLocation().getByteOffset();
        if (parser.currentToken().isNumeric()) {
            return json.slice(begin, parser.getTextLength());
        }
        parser.skipChildren();
        parser.finishToken();
        return json.slice(begin, (int) parser.currentLocation().getByteOffset() - begin);
    }
}
