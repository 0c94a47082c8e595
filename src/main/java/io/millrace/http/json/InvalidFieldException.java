package io.millrace.http.json;

/** Thrown if a request does not match its record. The message names the field and is meant for the client. */
public final class InvalidFieldException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean unknown;

    InvalidFieldException(String message, boolean unknown) {
        super(message, null, false, false);
        this.unknown = unknown;
    }

    /** Returns whether the field is unknown, rather than missing or invalid. */
    public boolean isUnknown() {
        return unknown;
    }
}
