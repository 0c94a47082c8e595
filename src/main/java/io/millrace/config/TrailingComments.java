package io.millrace.config;

import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What looks like a comment behind a value, and is part of it: so Java reads properties, and Kafka with it. Stateless. */
final class TrailingComments {
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");

    private TrailingComments() {}

    /** A sentence about the keys whose values end so; empty when there are none. Names no value, as one may be a password. */
    static Optional<String> remark(Map<String, String> values) {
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
