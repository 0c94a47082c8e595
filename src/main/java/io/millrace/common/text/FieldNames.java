package io.millrace.common.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A config value that lists the record fields to mask, in filter syntax: {@code value.card, value["first name"],
 * headers.token, key}. An allow list has the form {@code value, headers except value.id, value.total}. Immutable.
 *
 * @param exceptions the fields that stay visible. Each is inside one of the masked fields.
 */
public record FieldNames(List<Field> masked, List<Field> exceptions) {
    private static final Pattern FIELD = Pattern.compile(
            "\\s*((key|value|headers)((?:\\.[A-Za-z_][A-Za-z0-9_]*|\\[\"(?:[^\"\\\\]|\\\\.)+\"])*))(\\?)?(?:([\\s,]+except\\s)|\\s*(?:,|$))");
    private static final Pattern STEP = Pattern.compile("\\.([A-Za-z_][A-Za-z0-9_]*)|\\[\"((?:[^\"\\\\]|\\\\.)+)\"]");

    /**
     * One field of the list.
     *
     * @param path starts with {@code key}, {@code value} or {@code headers}
     * @param text the path as it was written
     * @param optional whether it is followed by {@code ?}, which means that the topic need not have it
     */
    public record Field(List<String> path, String text, boolean optional) {
        public String root() {
            return path.get(0);
        }

        /** Returns the path without its root. */
        public List<String> steps() {
            return path.subList(1, path.size());
        }

        private boolean isAtOrInside(Field other) {
            return path.equals(other.path) || isInside(other);
        }

        public boolean isInside(Field other) {
            return path.size() > other.path.size()
                    && path.subList(0, other.path.size()).equals(other.path);
        }
    }

    /** Returns empty if the text is malformed. */
    public static Optional<FieldNames> read(String text) {
        List<Field> masked = new ArrayList<>();
        List<Field> exceptions = new ArrayList<>();
        boolean inExceptions = false;
        Matcher field = FIELD.matcher(text);
        for (int at = 0; at < text.length(); at = field.end()) {
            if (!field.region(at, text.length()).lookingAt() || (inExceptions && field.group(5) != null)) {
                return Optional.empty();
            }
            (inExceptions ? exceptions : masked).add(field(field));
            inExceptions |= field.group(5) != null;
        }
        return exceptions.stream().allMatch(exception -> masked.stream().anyMatch(exception::isInside))
                ? Optional.of(new FieldNames(List.copyOf(masked), List.copyOf(exceptions)))
                : Optional.empty();
    }

    private static Field field(Matcher field) {
        List<String> path = new ArrayList<>(List.of(field.group(2)));
        Matcher step = STEP.matcher(field.group(3));
        while (step.find()) {
            path.add(step.group(1) != null ? step.group(1) : step.group(2).replaceAll("\\\\(.)", "$1"));
        }
        return new Field(List.copyOf(path), field.group(1), field.group(4) != null);
    }

    /** Returns the fields in a config value that the topic is expected to have. */
    public static List<Field> required(String text) {
        return read(text.strip()).stream()
                .flatMap(list -> Stream.concat(list.masked.stream(), list.exceptions.stream()))
                .filter(field -> !field.optional() && !field.steps().isEmpty())
                .toList();
    }

    /** Returns whether this list masks everything that another does. The two can differ only from a listed field on. */
    public boolean covers(FieldNames other) {
        return Stream.concat(other.masked.stream(), exceptions.stream())
                .filter(other::hides)
                .allMatch(this::hides);
    }

    private boolean hides(Field field) {
        return masked.stream()
                .filter(field::isAtOrInside)
                .anyMatch(parent -> exceptions.stream()
                        .noneMatch(exception -> exception.isInside(parent) && field.isAtOrInside(exception)));
    }
}
