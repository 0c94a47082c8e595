package io.millrace.contract;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Subjects and their properties, such as a JSON object and its typed fields. Not thread-safe. */
final class Facts {
    private static final String SEPARATOR = " | ";

    /** Other keys, such as config names and partition numbers, are the data of a map. */
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_][\\w-]*");

    private final Map<String, Set<String>> subjects = new LinkedHashMap<>();

    Facts add(String subject, String... properties) {
        subjects.computeIfAbsent(subject, first -> new TreeSet<>()).addAll(List.of(properties));
        return this;
    }

    /** Adds one of the {@link #lines}. */
    void addLine(String line) {
        String[] parts = line.split(Pattern.quote(SEPARATOR), 2);
        add(parts[0], parts.length == 1 ? new String[0] : parts[1].split(" "));
    }

    /** Adds the name and type of every field, at every depth. */
    Facts addJson(String path, @Nullable Object value) {
        if (value instanceof JsonObject object) {
            add(path, path.equals("$") || path.endsWith("[]") ? new String[] {":object"} : new String[0]);
            for (String key : object.fieldNames()) {
                String name = FIELD_NAME.matcher(key).matches() ? key : "*";
                Object field = object.getValue(key);
                add(path, name + ":" + (name.equals("error_code") ? String.valueOf(field) : typeOf(field)));
                if (field instanceof JsonObject || field instanceof JsonArray) {
                    addJson(path + "." + name, field);
                }
            }
        } else if (value instanceof JsonArray array) {
            if (path.equals("$")) {
                add(path, ":array");
            }
            array.forEach(element -> addJson(path + "[]", element));
        } else {
            add(path, ":" + typeOf(value));
        }
        return this;
    }

    private static String typeOf(@Nullable Object value) {
        return switch (value) {
            case Double _ -> "number";
            case Number _ -> "integer";
            case String _ -> "string";
            case Boolean _ -> "boolean";
            case null -> "null";
            default -> value instanceof JsonArray ? "array" : "object";
        };
    }

    /** Returns the facts that {@code actual} lacks. A field that was null must be present, with any type. */
    List<String> missingFrom(Facts actual) {
        List<String> missing = new ArrayList<>();
        subjects.forEach((subject, properties) -> {
            Set<String> found = actual.subjects.get(subject);
            if (found == null) {
                missing.add(subject);
            } else {
                properties.stream()
                        .filter(property -> !contains(found, property))
                        .forEach(property -> missing.add(subject + SEPARATOR + property));
            }
        });
        return missing;
    }

    private static boolean contains(Set<String> found, String property) {
        String name = property.substring(0, property.lastIndexOf(':') + 1);
        return property.endsWith(":null")
                ? found.stream().anyMatch(other -> other.startsWith(name))
                : found.contains(property);
    }

    /**
     * Returns the fields whose type in {@code actual} is none of their types here. A field that is null or absent on either
     * side has no type, so the result does not depend on what a broker happened to contain.
     */
    List<String> retypedIn(Facts actual) {
        List<String> retyped = new ArrayList<>();
        actual.subjects.forEach((subject, properties) -> {
            for (String property : properties) {
                String name = property.substring(0, property.lastIndexOf(':') + 1);
                List<String> before = properties(subject).stream()
                        .filter(other -> other.startsWith(name) && !other.endsWith(":null"))
                        .toList();
                if (!property.endsWith(":null") && !before.isEmpty() && !before.contains(property)) {
                    retyped.add(subject + SEPARATOR + property + " instead of " + String.join(" or ", before));
                }
            }
        });
        return retyped;
    }

    /** Returns the subjects in the order in which they were added. */
    List<String> subjects() {
        return List.copyOf(subjects.keySet());
    }

    private Set<String> properties(String subject) {
        return Collections.unmodifiableSet(subjects.getOrDefault(subject, Set.of()));
    }

    boolean isEmpty() {
        return subjects.isEmpty();
    }

    List<String> lines() {
        return subjects.entrySet().stream()
                .map(subject -> subject.getKey()
                        + (subject.getValue().isEmpty() ? "" : SEPARATOR + String.join(" ", subject.getValue())))
                .toList();
    }
}
