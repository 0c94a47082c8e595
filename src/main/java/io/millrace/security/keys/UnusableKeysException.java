package io.millrace.security.keys;

/**
 * Thrown if keys or certificates cannot be used. The message is user-facing and says which ones, why, and what to do.
 */
public final class UnusableKeysException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnusableKeysException(String message) {
        super(message);
    }

    public UnusableKeysException(String message, Throwable cause) {
        super(message, cause);
    }
}
