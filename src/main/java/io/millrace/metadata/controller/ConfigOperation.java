package io.millrace.metadata.controller;

import java.util.Optional;

/**
 * One operation on one config key. Immutable.
 *
 * @param value empty for a delete, or if the client sent none
 */
public record ConfigOperation(Kind kind, String key, Optional<String> value) {
    /** The operation type. */
    public enum Kind {
        SET,
        DELETE,
        /** Appends to a list value. */
        APPEND,
        /** Removes from a list value. */
        SUBTRACT
    }

    /** Omits the value, which may be a password. */
    @Override
    public String toString() {
        return kind + " " + key;
    }

    public static ConfigOperation set(String key, String value) {
        return new ConfigOperation(Kind.SET, key, Optional.of(value));
    }
}
