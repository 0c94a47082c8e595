package io.millrace.filter.cel;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.cel.common.values.NullValue;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.Payloads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts JSON to CEL values. 64-bit integers stay exact; larger and fractional numbers become doubles. Confined like its budget. */
final class JsonValues {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final Set<String> wanted;
    private final TraversalBudget budget;

    /** @param wanted the fields to resolve through other versions of the schema if an object lacks them */
    JsonValues(Set<String> wanted, TraversalBudget budget) {
        this.budget = budget;
        this.wanted = wanted;
    }

    /** Parses the text as a single JSON value, or returns empty if it is anything else. */
    Optional<Object> read(ByteBuffer text, FieldHistory history) {
        try (JsonParser parser = FACTORY.createParser(Payloads.bytes(text))) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                return Optional.empty();
            }
            Object value = value(parser, first, history);
            return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    /** Parses the value that starts with the token. The parser limits the nesting depth. */
    private Object value(JsonParser parser, JsonToken token, FieldHistory history) throws IOException {
        return switch (token) {
            case START_OBJECT -> budget.meter(object(parser, history));
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (true) {
                    JsonToken next = parser.nextToken();
                    if (next == JsonToken.END_ARRAY) {
                        break;
                    }
                    elements.add(value(parser, next, history));
                }
                yield budget.meter(elements);
            }
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? (Object) parser.getDoubleValue()
                        : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> NullValue.NULL_VALUE;
            default -> parser.getText();
        };
    }

    private Map<String, Object> object(JsonParser parser, FieldHistory declared) throws IOException {
        Map<String, Object> fields = new HashMap<>();
        FieldHistory history = declared;
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            Object value = value(parser, parser.nextToken(), history.inside(name));
            fields.put(name, value);
            if (name.equals(FieldHistory.TYPE_PROPERTY) && value instanceof String type) {
                history = history.withType(type);
            }
        }
        if (!history.names().isEmpty()) {
            fields.putAll(substitutes(fields, history));
        }
        return fields;
    }

    private Map<String, Object> substitutes(Map<String, Object> fields, FieldHistory history) {
        Map<String, Object> found = new HashMap<>();
        for (String name : wanted) {
            if (!fields.containsKey(name)) {
                history.substituteFor(name, fields.keySet())
                        .flatMap(substitute -> substitute instanceof FieldHistory.Substitute.Renamed renamed
                                ? Optional.ofNullable(fields.get(renamed.writtenName()))
                                : read(
                                        StandardCharsets.UTF_8.encode(
                                                ((FieldHistory.Substitute.Default) substitute).json()),
                                        FieldHistory.NONE))
                        .ifPresent(value -> found.put(name, value));
            }
        }
        return found;
    }
}
