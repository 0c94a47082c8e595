package io.millrace.http.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a request against its record before it is bound, so that errors use the terms of the API rather than Java's.
 * Numbers and booleans may be quoted, as REST proxy clients send them. A null field counts as missing. Immutable.
 */
public final class RequestValidator {
    private static final String ROOT = "the request body";

    private final boolean ignoreUnknown;

    private RequestValidator(boolean ignoreUnknown) {
        this.ignoreUnknown = ignoreUnknown;
    }

    public static void check(JsonObject body, Class<?> type, boolean ignoreUnknown) throws InvalidFieldException {
        new RequestValidator(ignoreUnknown).checkRecord(body, type, ROOT);
    }

    /** Returns the names in an object that are not fields of the record. */
    public static Set<String> unknownFields(JsonObject object, Class<?> type) {
        Set<String> unknown = new LinkedHashSet<>(object.fieldNames());
        RecordField.of(type).forEach(field -> unknown.remove(field.name()));
        return unknown;
    }

    private void checkRecord(JsonObject object, Class<?> type, String where) throws InvalidFieldException {
        List<RecordField> fields = RecordField.of(type);
        Set<String> unknown = unknownFields(object, type);
        for (RecordField field : fields) {
            String name = field.name();
            Object value = object.getValue(name);
            if (value != null) {
                checkValue(value, field.shape(), field, name, where);
            } else if (field.isRequiredInRequests()) {
                // An unknown field may be a misspelling of the missing one.
                String others = unknown.isEmpty() ? "" : ", which contains '" + String.join("', '", unknown) + "'";
                throw new InvalidFieldException(
                        "The field '" + name + "' is missing from " + where + others + ".", false);
            }
        }
        if (!ignoreUnknown && !unknown.isEmpty()) {
            String valid = fields.stream().map(RecordField::name).sorted().collect(Collectors.joining(", "));
            throw new InvalidFieldException(
                    "Unknown field '" + unknown.iterator().next() + "' in " + where + ". Valid fields: "
                            + (valid.isEmpty() ? "none" : valid) + ".",
                    true);
        }
    }

    private void checkValue(@Nullable Object value, JsonShape shape, RecordField field, String name, String where)
            throws InvalidFieldException {
        if (value == null && shape.nullable()) {
            return;
        }
        Optional<String> expected = mismatch(value, shape, field);
        if (expected.isPresent()) {
            throw invalid(name, where, expected.get());
        }
        if (value instanceof JsonObject object && shape.type().isRecord()) {
            checkRecord(object, shape.type(), where.equals(ROOT) ? name : where + "." + name);
        } else if (value instanceof JsonObject map && shape.contents().isPresent()) {
            for (String key : map.fieldNames()) {
                checkValue(map.getValue(key), shape.element(), field, name + "." + key, where);
            }
        } else if (value instanceof JsonArray list && shape.contents().isPresent()) {
            for (int i = 0; i < list.size(); i++) {
                checkValue(list.getValue(i), shape.element(), field, name + "[" + i + "]", where);
            }
        }
    }

    /** Returns what the value must be, if it is something else. */
    private static Optional<String> mismatch(@Nullable Object value, JsonShape shape, RecordField field) {
        boolean scalar = value instanceof String || value instanceof Number || value instanceof Boolean;
        String text = scalar ? String.valueOf(value) : "";
        return switch (shape.kind()) {
            case STRING ->
                field.shape().kind() == JsonShape.Kind.MAP
                        ? unless(scalar, "a string, a number, true or false")
                        : unless(value instanceof String, "a string");
            case ENUM -> unless(shape.constants().contains(text), "one of " + String.join(", ", shape.constants()));
            case BOOLEAN -> unless(text.equals("true") || text.equals("false"), "true or false");
            case INT -> outOfRange(text, field, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG -> outOfRange(text, field, Long.MIN_VALUE, Long.MAX_VALUE);
            case NUMBER -> unless(value instanceof Number, "a number");
            case LIST -> unless(value instanceof JsonArray, "an array");
            case MAP, RECORD, UNION -> unless(value instanceof JsonObject, "an object");
            case ANY -> Optional.empty();
        };
    }

    private static Optional<String> outOfRange(String text, RecordField field, long typeMin, long typeMax) {
        Optional<Range> range = field.annotation(Range.class);
        long min = Math.max(typeMin, range.map(Range::min).orElse(typeMin));
        long max = Math.min(typeMax, range.map(Range::max).orElse(typeMax));
        String expected = "an integer between " + min + " and " + max;
        try {
            long number = Long.parseLong(text.trim());
            return unless(number >= min && number <= max, expected);
        } catch (NumberFormatException notANumber) {
            return Optional.of(expected);
        }
    }

    private static Optional<String> unless(boolean valid, String expected) {
        return valid ? Optional.empty() : Optional.of(expected);
    }

    private static InvalidFieldException invalid(String name, String where, String expected) {
        return new InvalidFieldException("The field '" + name + "' in " + where + " must be " + expected + ".", false);
    }
}
