package io.millrace.filter.cel;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.cel.common.values.NullValue;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.FieldHistory.Substitute;
import io.millrace.filter.Payloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts JSON to CEL values. 64-bit integers stay exact; larger and fractional numbers become doubles. It validates all of the
 * text, but builds only the selected fields. Confined like its budget.
 */
final class JsonValues {
    /** Stands for a value that the expression cannot observe. */
    private static final Object SKIPPED = NullValue.NULL_VALUE;

    private final Set<String> wanted;
    private final TraversalBudget budget;

    /** Whether a selected field was written under another name, whose value may have been skipped. */
    private boolean needsWhole;

    /** Opens a parser at the start of a value. */
    interface Source {
        JsonParser open() throws IOException;
    }

    /** @param wanted the fields to resolve through other versions of the schema if an object lacks them */
    JsonValues(Set<String> wanted, TraversalBudget budget) {
        this.budget = budget;
        this.wanted = wanted;
    }

    /** Parses the text as a single JSON value, or returns empty if it is anything else. */
    Optional<Object> read(Source text, FieldSelection selection, FieldHistory history) {
        needsWhole = false;
        Optional<Object> value = parse(text, selection, history);
        return needsWhole ? parse(text, FieldSelection.WHOLE, history) : value;
    }

    /** Parses a text that is not part of the record. */
    Optional<Object> read(String text) {
        return parse(
                () -> Payloads.jsonParser(StandardCharsets.UTF_8.encode(text)),
                FieldSelection.WHOLE,
                FieldHistory.NONE);
    }

    private Optional<Object> parse(Source text, FieldSelection selection, FieldHistory history) {
        try (JsonParser parser = text.open()) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                return Optional.empty();
            }
            Object value = value(parser, first, selection, history);
            return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    /** Parses the value that starts with the token. The parser limits the nesting depth. */
    private Object value(JsonParser parser, JsonToken token, FieldSelection selection, FieldHistory history)
            throws IOException {
        return switch (token) {
            case START_OBJECT -> budget.meter(object(parser, selection, history));
            case START_ARRAY -> budget.meter(array(parser, history));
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

    private List<Object> array(JsonParser parser, FieldHistory history) throws IOException {
        List<Object> elements = new ArrayList<>();
        for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
            elements.add(value(parser, next, FieldSelection.WHOLE, history));
        }
        return elements;
    }

    /** An object that lacks a selected field keeps the names of all others, for substitutes and for hints about misspellings. */
    private Map<String, Object> object(JsonParser parser, FieldSelection selection, FieldHistory declared)
            throws IOException {
        Map<String, Object> fields = selection.isWhole() ? new HashMap<>() : new HashMap<>(2 * selection.size());
        List<String> skipped = new ArrayList<>();
        FieldHistory history = declared;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken token = parser.nextToken();
            FieldSelection inside = selection.inside(name);
            if (inside == null) {
                parser.skipChildren();
                skipped.add(name);
            } else {
                fields.put(
                        name,
                        value(parser, token, inside, token.isStructStart() ? history.inside(name) : FieldHistory.NONE));
            }
            if (token == JsonToken.VALUE_STRING && name.equals(FieldHistory.TYPE_PROPERTY)) {
                history = history.withType(parser.getText());
            }
        }
        if (selection.isWhole() || fields.size() < selection.size()) {
            skipped.forEach(name -> fields.put(name, SKIPPED));
            if (!history.names().isEmpty()) {
                fields.putAll(substitutes(fields, selection, history));
            }
        }
        return fields;
    }

    private Map<String, Object> substitutes(
            Map<String, Object> fields, FieldSelection selection, FieldHistory history) {
        Map<String, Object> found = new HashMap<>();
        for (String name : wanted) {
            Substitute substitute = fields.containsKey(name)
                    ? null
                    : history.substituteFor(name, fields.keySet()).orElse(null);
            if (substitute instanceof Substitute.Renamed renamed && fields.containsKey(renamed.writtenName())) {
                found.put(name, fields.get(renamed.writtenName()));
                needsWhole |= !selection.isWhole() && selection.inside(name) != null;
            } else if (substitute instanceof Substitute.Default declared) {
                read(declared.json()).ifPresent(value -> found.put(name, value));
            }
        }
        return found;
    }
}
