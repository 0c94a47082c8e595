package io.millrace.log.record.delay;

/** A scheduling header is invalid. The message says how to correct it. */
public final class InvalidHeaderException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_SHOWN_CHARS = 80;

    public InvalidHeaderException(String message) {
        super(message, null, false, false);
    }

    /** Creates an error about a header's value. {@code problem} completes a sentence whose subject is that value. */
    public InvalidHeaderException(String header, String value, String problem) {
        this("The " + header + " value '"
                + (value.length() > MAX_SHOWN_CHARS ? value.substring(0, MAX_SHOWN_CHARS) + "..." : value) + "' "
                + problem);
    }
}
