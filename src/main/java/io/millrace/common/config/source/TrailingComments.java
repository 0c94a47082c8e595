package io.millrace.common.config.source;

import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects values that appear to end in a comment. Java properties, and therefore Kafka, treat such text as part of the
 * value. Stateless.
 */
public final class TrailingComments {
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");

    private TrailingComments() {}

    /**
     * Returns a warning that names the affected keys, or empty if there are none. Values are omitted because they may
     * be passwords.
     */
    public static Optional<String> warning(Map<String, String> values) {
        String names = values.entrySet().stream()
                .filter(entry -> COMMENT.matcher(entry.getValue()).find())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new))
                .stream()
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("The value of " + names
                        + " contains a #. Inline comments are not supported, so the text after it is part of the value."
                        + " Put the comment on its own line.");
    }
}
