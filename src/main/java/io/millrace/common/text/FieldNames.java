package io.millrace.common.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a config value that lists record fields in filter syntax: {@code value.card, value["first name"],
 * headers.token, key}. Stateless.
 */
public final class FieldNames {
    private static final Pattern FIELD = Pattern.compile(
            "\\s*(key|value|headers)((?:\\.[A-Za-z_][A-Za-z0-9_]*|\\[\"(?:[^\"\\\\]|\\\\.)+\"])*)\\s*(?:,|$)");
    private static final Pattern STEP = Pattern.compile("\\.([A-Za-z_][A-Za-z0-9_]*)|\\[\"((?:[^\"\\\\]|\\\\.)+)\"]");

    private FieldNames() {}

    /**
     * Returns each field as a path that starts with {@code key}, {@code value} or {@code headers}, or empty if the text
     * is malformed.
     */
    public static Optional<List<List<String>>> read(String text) {
        List<List<String>> fields = new ArrayList<>();
        Matcher field = FIELD.matcher(text);
        int at = 0;
        while (at < text.length()) {
            if (!field.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            }
            List<String> names = new ArrayList<>(List.of(field.group(1)));
            Matcher step = STEP.matcher(field.group(2));
            while (step.find()) {
                names.add(step.group(1) != null ? step.group(1) : step.group(2).replaceAll("\\\\(.)", "$1"));
            }
            fields.add(List.copyOf(names));
            at = field.end();
        }
        return Optional.of(fields);
    }
}
