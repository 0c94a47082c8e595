package io.millrace.feature.mirror.runtime;

import org.jspecify.annotations.Nullable;

/** A request to a source cluster failed. The message tells the user why and what to do. */
public final class MirrorSourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean invalidConfig;

    public MirrorSourceException(String errorMessage) {
        this(errorMessage, null, false);
    }

    public MirrorSourceException(String errorMessage, Throwable cause) {
        this(errorMessage, cause, false);
    }

    public MirrorSourceException(String errorMessage, @Nullable Throwable cause, boolean invalidConfig) {
        super(errorMessage, cause);
        this.invalidConfig = invalidConfig;
    }

    /** Returns whether the cause is the link's config, so that a retry cannot succeed. */
    public boolean isInvalidConfig() {
        return invalidConfig;
    }

    /** The message for users about any failure of a request to a source. */
    public static String messageOf(Throwable failure) {
        return failure instanceof MirrorSourceException trouble ? trouble.errorMessage() : failure.toString();
    }

    /** Returns the error message. */
    public String errorMessage() {
        return String.valueOf(getMessage());
    }
}
