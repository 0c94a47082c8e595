package io.millrace.common.logging;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Log levels, from least to most verbose. */
public enum LogLevel {
    ERROR,
    WARN,
    INFO,
    DEBUG,
    TRACE;

    /** Parses a level name case-insensitively, or returns empty if it is unknown. */
    public static Optional<LogLevel> of(String name) {
        String wanted = name.trim().toUpperCase(Locale.ROOT);
        return Stream.of(values()).filter(level -> level.name().equals(wanted)).findFirst();
    }
}
