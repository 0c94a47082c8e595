package io.millrace.cli.group;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Table cells for values that may be missing. Stateless. */
final class Cells {
    private Cells() {}

    /** For a value that does not apply. */
    static Object orDash(@Nullable Object value) {
        return value == null ? "-" : value;
    }

    /** For a value that no broker reported. */
    static Object orUnknown(@Nullable Object value) {
        return value == null ? "unknown" : value;
    }

    static String joined(Collection<String> values) {
        return values.isEmpty() ? "-" : String.join(",", values);
    }
}
