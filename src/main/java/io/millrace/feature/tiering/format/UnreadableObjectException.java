package io.millrace.feature.tiering.format;

/**
 * Thrown when an object was modified, is corrupt, or has a newer format version. The message is a fragment that says
 * which.
 */
public final class UnreadableObjectException extends Exception {
    UnreadableObjectException(String clause) {
        super(clause);
    }
}
