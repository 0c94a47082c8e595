package io.millrace.common.config.source;

/**
 * A config as it was written. Immutable.
 *
 * @param origin where it was set, such as {@code file server.properties}
 */
public record Assignment(String name, String value, String origin, Kind kind) {
    /** The kind of source, which determines how its text is read. */
    public enum Kind {
        /** A config file or an option. An unknown name is a mistake. */
        EXPLICIT,
        /** Variables and mounted files, in which other programs also leave names. */
        SHARED,
        /** A default, or a value that follows from other configs. It has no placeholders. */
        DERIVED
    }

    /** Appends the origin to a message. */
    public String locate(String message) {
        return message + " (" + origin + ")";
    }

    /** Omits the value, which may be a password. */
    @Override
    public String toString() {
        return locate(name);
    }
}
