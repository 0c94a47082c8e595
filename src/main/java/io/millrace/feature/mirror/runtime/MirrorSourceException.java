package io.millrace.feature.mirror.runtime;

/** A request to a source cluster failed. The message tells the user why and what to do. */
public final class MirrorSourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MirrorSourceException(String sentence) {
        super(sentence);
    }

    public MirrorSourceException(String sentence, Throwable cause) {
        super(sentence, cause);
    }

    /** The message for users about any failure of a request to a source. */
    public static String messageOf(Throwable failure) {
        return failure instanceof MirrorSourceException trouble ? trouble.sentence() : failure.toString();
    }

    /** Returns the error message. */
    public String sentence() {
        return String.valueOf(getMessage());
    }
}
