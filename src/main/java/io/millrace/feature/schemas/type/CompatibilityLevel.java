package io.millrace.feature.schemas.type;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Determines which earlier versions a new schema must be compatible with, and in which direction. */
public enum CompatibilityLevel {
    NONE(false, false, false),
    /** The new schema can read data written with the latest version. */
    BACKWARD(true, false, false),
    /** Like BACKWARD, but against all versions. */
    BACKWARD_TRANSITIVE(true, false, true),
    /** The latest version can read data written with the new schema. */
    FORWARD(false, true, false),
    /** Like FORWARD, but against all versions. */
    FORWARD_TRANSITIVE(false, true, true),
    /** Both BACKWARD and FORWARD. */
    FULL(true, true, false),
    /** Like FULL, but against all versions. */
    FULL_TRANSITIVE(true, true, true);

    private final boolean backward;
    private final boolean forward;
    private final boolean transitive;

    CompatibilityLevel(boolean backward, boolean forward, boolean transitive) {
        this.backward = backward;
        this.forward = forward;
        this.transitive = transitive;
    }

    boolean backward() {
        return backward;
    }

    boolean forward() {
        return forward;
    }

    /** Returns whether all earlier versions are checked, not only the latest. */
    public boolean transitive() {
        return transitive;
    }

    /** Returns the level with this name, ignoring case. */
    public static Optional<CompatibilityLevel> fromName(String name) {
        String wanted = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(level -> level.name().equals(wanted))
                .findFirst();
    }
}
