package io.millrace.filter.cel;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A field in a negated presence test, such as {@code !has(headers.internal)}. If it is misspelled, the filter passes the
 * records that it should exclude, and never fails. Confined to its filter.
 */
final class ExcludedField {
    /** Shorter names are too often one edit apart by chance. */
    private static final int MIN_MISSPELLED_CHARS = 4;

    /** Limits the cost for a filter that runs for long on records without the field. */
    private static final int MAX_SEARCHED_RECORDS = 10_000;

    private final List<String> path;
    private final String name;
    private Optional<String> similar = Optional.empty();
    private int searched;
    private boolean seen;

    ExcludedField(List<String> path) {
        this.path = path;
        this.name = path.get(path.size() - 1);
    }

    List<String> path() {
        return path;
    }

    void observe(RecordVariables variables) {
        if (seen || name.length() < MIN_MISSPELLED_CHARS) {
            return;
        }
        Object parent = variables.computed(path.get(0)).orElse(null);
        for (int step = 1; step < path.size() - 1; step++) {
            parent = parent instanceof Map<?, ?> object ? object.get(path.get(step)) : null;
        }
        if (parent instanceof Map<?, ?> object) {
            seen = object.containsKey(name);
            if (similar.isEmpty() && searched < MAX_SEARCHED_RECORDS) {
                searched++;
                similar = object.keySet().stream()
                        .map(String::valueOf)
                        .filter(this::resembles)
                        .findFirst();
            }
        }
    }

    private boolean resembles(String other) {
        return UsedFields.isNear(name.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }

    /** Returns a similar name that a record had, if none had the field itself. */
    Optional<String> intendedName() {
        return seen ? Optional.empty() : similar;
    }
}
