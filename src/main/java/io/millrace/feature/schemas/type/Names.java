package io.millrace.feature.schemas.type;

import java.util.List;

/** Formats lists of names for messages, truncated to a readable length. Stateless. */
public final class Names {
    private static final int MAX_NAMES = 12;

    private Names() {}

    public static String list(List<String> names) {
        return joined(names, " and ");
    }

    public static String either(List<String> names) {
        return joined(names, " or ");
    }

    private static String joined(List<String> names, String last) {
        if (names.isEmpty()) {
            return "none";
        }
        if (names.size() > MAX_NAMES) {
            return String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
        }
        int end = names.size() - 1;
        return end == 0 ? names.get(0) : String.join(", ", names.subList(0, end)) + last + names.get(end);
    }
}
