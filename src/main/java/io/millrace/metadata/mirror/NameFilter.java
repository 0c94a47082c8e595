package io.millrace.metadata.mirror;

import java.util.List;
import java.util.Optional;

/**
 * Selects the names that match an include pattern and no exclude pattern. In a pattern, {@code *} matches any
 * characters. Immutable.
 */
public record NameFilter(List<String> includes, List<String> excludes) {
    /** Matches every name. */
    public static final NameFilter ALL = new NameFilter(List.of("*"), List.of());

    public NameFilter {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    public boolean matches(String name) {
        return includes.stream().anyMatch(pattern -> matchesPattern(pattern, name))
                && excludes.stream().noneMatch(pattern -> matchesPattern(pattern, name));
    }

    /** Returns the included names that have no wildcard and therefore must exist. */
    public List<String> exactNames() {
        return includes.stream().filter(pattern -> pattern.indexOf('*') < 0).toList();
    }

    /** Returns the validation error; empty if the patterns are valid. */
    public Optional<String> validationError() {
        if (includes.isEmpty()) {
            return Optional.of("The filter includes no names. Specify at least one name, or * for all.");
        }
        return includes.stream().anyMatch(String::isBlank) || excludes.stream().anyMatch(String::isBlank)
                ? Optional.of("Names in the filter must not be empty.")
                : Optional.empty();
    }

    /**
     * Returns whether the parts between the wildcards occur in the name in order. Each is matched at its earliest
     * position.
     */
    private static boolean matchesPattern(String pattern, String name) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return pattern.equals(name);
        }
        int last = pattern.lastIndexOf('*');
        String head = pattern.substring(0, star);
        String tail = pattern.substring(last + 1);
        if (name.length() < head.length() + tail.length() || !name.startsWith(head) || !name.endsWith(tail)) {
            return false;
        }
        int at = head.length();
        int end = name.length() - tail.length();
        for (int from = star + 1; from <= last; ) {
            int next = pattern.indexOf('*', from);
            String part = pattern.substring(from, next);
            int found = name.indexOf(part, at);
            if (found < 0 || found + part.length() > end) {
                return false;
            }
            at = found + part.length();
            from = next + 1;
        }
        return true;
    }
}
