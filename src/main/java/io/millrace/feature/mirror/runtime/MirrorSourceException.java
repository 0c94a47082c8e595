package io.millrace.feature.mirror.runtime;

/** A request to a source cluster failed. The message tells the user why and what to do. */
public final class MirrorSourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MirrorSourceException(String errorMessage) {
        super(errorMessage);
    }

    public MirrorSourceException(String errorMessage, Throwable cause) {
        super(errorMessage, cause);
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
