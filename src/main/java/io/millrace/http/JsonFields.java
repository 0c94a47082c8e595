package io.millrace.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads one JSON object of a request field by field. After reading all known fields, the caller calls {@link #rejectUnknownFields},
 * which rejects any others. Confined to the parsing of its request.
 */
public final class JsonFields {
    private final JsonObject object;
    private final String where;
    private final Set<String> read = new HashSet<>();

    private JsonFields(JsonObject object, String where) {
        this.object = object;
        this.where = where;
    }

    /** Parses a body. An empty body is treated as an empty object. */
    public static JsonFields read(Buffer body) {
        return new JsonFields(RequestBodies.parse(body), "the request body");
    }

    /** Returns the whole object, for parsing elsewhere. */
    public JsonObject whole() {
        return object;
    }

    public boolean has(String name) {
        return object.containsKey(name);
    }

    /** Returns whether a field is present and not null. */
    public boolean isNonNull(String name) {
        return object.getValue(name) != null;
    }

    public Optional<String> text(String name) {
        Object value = take(name);
        if (value == null || value instanceof String) {
            return Optional.ofNullable((String) value);
        }
        throw invalidField(name, "a string");
    }

    public String requiredText(String name) {
        return text(name).orElseThrow(() -> missing(name));
    }

    /** Returns an integer field. Quoted numbers are accepted because REST proxy clients send them. */
    public Optional<Long> number(String name, long least, long most) {
        Object value = take(name);
        if (value == null) {
            return Optional.empty();
        }
        String expected = "an integer between " + least + " and " + most;
        long number;
        if (value instanceof Integer || value instanceof Long) {
            number = ((Number) value).longValue();
        } else if (value instanceof String text) {
            try {
                number = Long.parseLong(text.strip());
            } catch (NumberFormatException notANumber) {
                throw invalidField(name, expected);
            }
        } else {
            throw invalidField(name, expected);
        }
        if (number < least || number > most) {
            throw invalidField(name, expected);
        }
        return Optional.of(number);
    }

    public long requiredNumber(String name, long least, long most) {
        return number(name, least, most).orElseThrow(() -> missing(name));
    }

    /** Returns a boolean field, which may be quoted. */
    public Optional<Boolean> flag(String name) {
        Object value = take(name);
        if (value == null) {
            return Optional.empty();
        }
        if (value instanceof Boolean flag) {
            return Optional.of(flag);
        }
        if ("true".equals(value) || "false".equals(value)) {
            return Optional.of(Boolean.valueOf((String) value));
        }
        throw invalidField(name, "true or false");
    }

    /** Returns an array of strings, or an empty list if the field is missing. */
    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Object element : array(name)) {
            if (!(element instanceof String text)) {
                throw invalidField(name, "an array of strings");
            }
            texts.add(text);
        }
        return texts;
    }

    /** Returns an array of integers, or an empty list if the field is missing. */
    public List<Integer> numbers(String name) {
        List<Integer> numbers = new ArrayList<>();
        for (Object element : array(name)) {
            if (!(element instanceof Integer number)) {
                throw invalidField(name, "an array of integers");
            }
            numbers.add(number);
        }
        return numbers;
    }

    /** Returns an array of longs, or an empty list if the field is missing. */
    public List<Long> longs(String name) {
        List<Long> numbers = new ArrayList<>();
        for (Object element : array(name)) {
            if (!(element instanceof Integer || element instanceof Long)) {
                throw invalidField(name, "an array of integers");
            }
            numbers.add(((Number) element).longValue());
        }
        return numbers;
    }

    /** Returns an array of objects, or an empty list if the field is missing. */
    public List<JsonFields> objects(String name) {
        List<JsonFields> objects = new ArrayList<>();
        for (Object element : array(name)) {
            if (!(element instanceof JsonObject child)) {
                throw invalidField(name, "an array of objects");
            }
            objects.add(new JsonFields(child, name + "[" + objects.size() + "]"));
        }
        return objects;
    }

    /**
     * Returns an object's fields as strings, with an empty value for null. The map is empty if the field is missing.
     */
    public Map<String, Optional<String>> stringMap(String name) {
        Object value = take(name);
        if (value == null) {
            return Map.of();
        }
        if (!(value instanceof JsonObject settings)) {
            throw invalidField(name, "an object with string values");
        }
        Map<String, Optional<String>> texts = new LinkedHashMap<>();
        for (String key : settings.fieldNames()) {
            Object setting = settings.getValue(key);
            if (setting instanceof JsonObject || setting instanceof JsonArray) {
                throw invalidField(name + "." + key, "a string, a number, true, false or null");
            }
            texts.put(key, Optional.ofNullable(setting).map(String::valueOf));
        }
        return texts;
    }

    /** Rejects any fields that were not read. */
    public void rejectUnknownFields() {
        for (String name : object.fieldNames()) {
            if (!read.contains(name)) {
                throw new RequestRejectedException(
                        ProblemCode.UNKNOWN_FIELD,
                        "Unknown field '" + name + "' in " + where + ". Valid fields: "
                                + String.join(", ", new TreeSet<>(read)) + ".");
            }
        }
    }

    private JsonArray array(String name) {
        Object value = take(name);
        if (value == null) {
            return new JsonArray();
        }
        if (value instanceof JsonArray array) {
            return array;
        }
        throw invalidField(name, "an array");
    }

    @SuppressWarnings("NullAway") // A JSON null and a missing field are both null here, and both mean "not given".
    private Object take(String name) {
        read.add(name);
        return object.getValue(name);
    }

    /** Also reports unknown fields, because one of them may be a misspelling of the missing one. */
    private RequestRejectedException missing(String name) {
        String others = object.fieldNames().stream()
                .filter(other -> !read.contains(other))
                .map(other -> "'" + other + "'")
                .collect(Collectors.joining(", "));
        return new RequestRejectedException(
                ProblemCode.UNPROCESSABLE,
                "The field '" + name + "' is missing from " + where
                        + (others.isEmpty() ? "." : ", which contains " + others + "."));
    }

    private RequestRejectedException invalidField(String name, String expected) {
        return new RequestRejectedException(
                ProblemCode.UNPROCESSABLE, "The field '" + name + "' in " + where + " must be " + expected + ".");
    }
}
