package io.millrace.junit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a test broker's requests and responses, whose numbers are all integers. The test API cannot use a library,
 * because it must not add one to an application's class path. An instance reads one document.
 */
@NullMarked
public final class NodeJson {
    private final String text;
    private int position;

    private NodeJson(String text) {
        this.text = text;
    }

    /** Writes a map, a string, a number or a boolean. */
    static String write(Object value) {
        if (value instanceof Map<?, ?> object) {
            return object.entrySet().stream()
                    .map(field -> write(field.getKey()) + ":" + write(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof String string) {
            return string.chars()
                    .mapToObj(c -> c < ' ' || c == '"' || c == '\\'
                            ? String.format(Locale.ROOT, "\\u%04x", c)
                            : String.valueOf((char) c))
                    .collect(Collectors.joining("", "\"", "\""));
        }
        return value.toString();
    }

    /** Returns a copy of an object with one more field. */
    public static Map<String, Object> with(Map<String, Object> object, String name, Object value) {
        Map<String, Object> copy = new LinkedHashMap<>(object);
        copy.put(name, Objects.requireNonNull(value, name));
        return copy;
    }

    static Map<?, ?> read(String object) {
        return (Map<?, ?>) Objects.requireNonNull(new NodeJson(object).value());
    }

    public static long number(Map<?, ?> object, String field) {
        return (Long) Objects.requireNonNull(object.get(field), field);
    }

    private @Nullable Object value() {
        if (skip("{")) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            while (!skip("}")) {
                String name = String.valueOf(value());
                skip(":");
                object.put(name, value());
                skip(",");
            }
            return object;
        }
        if (skip("[")) {
            List<@Nullable Object> array = new ArrayList<>();
            while (!skip("]")) {
                array.add(value());
                skip(",");
            }
            return array;
        }
        return skip("\"") ? string() : literal();
    }

    private @Nullable Object literal() {
        int start = position;
        while (",]}".indexOf(text.charAt(position)) < 0) {
            position++;
        }
        String word = text.substring(start, position).strip();
        return switch (word) {
            case "null" -> null;
            case "true", "false" -> Boolean.valueOf(word);
            default -> Long.valueOf(word);
        };
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        for (char c = text.charAt(position++); c != '"'; c = text.charAt(position++)) {
            string.append(c == '\\' ? escaped() : c);
        }
        return string.toString();
    }

    private char escaped() {
        char c = text.charAt(position++);
        if (c == 'u') {
            position += 4;
            return (char) Integer.parseInt(text, position - 4, position, 16);
        }
        int control = "bfnrt".indexOf(c);
        return control < 0 ? c : "\b\f\n\r\t".charAt(control);
    }

    private boolean skip(String token) {
        while (Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        boolean found = text.startsWith(token, position);
        position += found ? token.length() : 0;
        return found;
    }
}
