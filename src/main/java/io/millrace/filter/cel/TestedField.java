package io.millrace.filter.cel;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A field whose absence need not make an expression fail, as in {@code has(value.total)} or on one side of {@code ||}. If it is
 * misspelled, only a similar name in the records shows that. Thread-safe.
 */
final class TestedField {
    /** Shorter names are too often one edit apart by chance. */
    private static final int MIN_MISSPELLED_CHARS = 4;

    /** Limits the cost for a filter that runs for long on records without the field. */
    private static final int MAX_SEARCHED_RECORDS = 10_000;

    private final List<String> path;
    private final String name;
    private final AtomicInteger searched = new AtomicInteger();
    private volatile Optional<String> similar = Optional.empty();
    private volatile boolean seen;

    TestedField(List<String> path) {
        this.path = path;
        this.name = path.get(path.size() - 1);
    }

    List<String> path() {
        return path;
    }

    void observe(RecordVariables variables) {
        if (seen) {
            return;
        }
        Object parent = variables.computed(path.get(0)).orElse(null);
        for (int step = 1; step < path.size() - 1; step++) {
            parent = parent instanceof Map<?, ?> object ? object.get(path.get(step)) : null;
        }
        if (parent instanceof Map<?, ?> object) {
            if (object.containsKey(name)) {
                seen = true;
            } else if (similar.isEmpty() && searched.get() < MAX_SEARCHED_RECORDS) {
                searched.incrementAndGet();
                object.keySet().stream()
                        .map(String::valueOf)
                        .filter(this::resembles)
                        .findFirst()
                        .ifPresent(found -> similar = Optional.of(found));
            }
        }
    }

    private boolean resembles(String other) {
        return Math.max(name.length(), other.length()) >= MIN_MISSPELLED_CHARS
                && UsedFields.isNear(name.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }

    boolean isSeen() {
        return seen;
    }

    /** Returns a similar name that a record had, if none had the field itself. */
    Optional<String> intendedName() {
        return seen ? Optional.empty() : similar;
    }
}
