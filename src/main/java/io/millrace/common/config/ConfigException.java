package io.millrace.common.config;

/** Thrown when the configuration is invalid. The user-facing message says what is wrong, where, and how to fix it. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    public ConfigException(String message) {
        super(message);
    }

    public ConfigException(String message, Throwable cause) {
        super(message, cause);
    }
}
