package io.millrace.metadata.topic;

import java.util.Optional;
import java.util.regex.Pattern;

/** Validation of topic names. */
public final class TopicNames {
    /** Leaves space for {@code -partition} and a suffix within the 255-byte limit on directory names. */
    public static final int MAX_LENGTH = 249;

    private static final Pattern ALLOWED = Pattern.compile("[a-zA-Z0-9._-]+");

    private TopicNames() {}

    /** Returns the validation error message; empty if the name is valid. */
    public static Optional<String> validationError(String name) {
        if (name.isEmpty()) {
            return Optional.of("Topic name must not be empty.");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("Topic name '" + name + "' is invalid: it is a reserved directory name.");
        }
        if (name.length() > MAX_LENGTH) {
            return Optional.of("Topic name '%s...' is %s characters long, but the maximum is %s."
                    .formatted(name.substring(0, 20), name.length(), MAX_LENGTH));
        }
        if (!ALLOWED.matcher(name).matches()) {
            return Optional.of(
                    "Topic name '" + name + "' contains characters other than ASCII alphanumerics, '.', '_' and '-'.");
        }
        return Optional.empty();
    }

    /** Returns the name as it appears in metric names, where '.' and '_' are equivalent. No two topics may share it. */
    public static String metricName(String name) {
        return name.replace('.', '_');
    }
}
