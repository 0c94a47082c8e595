package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Describes and changes this broker's log levels at runtime. Thread-safe because logback's loggers are. */
public final class LoggerLevels {
    /** The name of the logger that all others inherit their level from. */
    public static final String ROOT = "root";

    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR");

    private final LoggerContext loggers;

    public LoggerLevels(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Returns the effective level of every logger. */
    public Map<String, String> describe() {
        Map<String, String> levels = new TreeMap<>();
        for (Logger logger : loggers.getLoggerList()) {
            levels.put(nameOf(logger), logger.getEffectiveLevel().toString());
        }
        return levels;
    }

    /** Validates a level change without applying it. */
    public Outcome<String> check(String name, String level) {
        if (find(name).isEmpty()) {
            return Outcome.refused(Reason.INVALID_CONFIG, "Logger " + name + " does not exist.");
        }
        return LEVELS.contains(level.toUpperCase(Locale.ROOT))
                ? Outcome.done(level)
                : Outcome.refused(
                        Reason.INVALID_CONFIG,
                        "Invalid log level '" + level + "'. Valid values: " + String.join(", ", LEVELS) + ".");
    }

    /** Sets a level that passed {@link #check}. */
    public void set(String name, String level) {
        find(name).ifPresent(logger -> logger.setLevel(Level.toLevel(level)));
    }

    /** Validates that a logger's level can be cleared. */
    public Outcome<String> checkClear(String name) {
        if (name.equals(ROOT)) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "The level of the root logger cannot be removed. Set a different level instead.");
        }
        return find(name).isPresent()
                ? Outcome.done(name)
                : Outcome.refused(Reason.INVALID_CONFIG, "Logger " + name + " does not exist.");
    }

    /** Makes a logger that passed {@link #checkClear} inherit its parent's level again. */
    public void clear(String name) {
        find(name).ifPresent(logger -> logger.setLevel(null));
    }

    private Optional<Logger> find(String name) {
        return Optional.ofNullable(loggers.exists(name.equals(ROOT) ? Logger.ROOT_LOGGER_NAME : name));
    }

    private static String nameOf(Logger logger) {
        return logger.getName().equals(Logger.ROOT_LOGGER_NAME) ? ROOT : logger.getName();
    }
}
