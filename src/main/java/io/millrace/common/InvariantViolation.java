package io.millrace.common;

/** Thrown when an internal invariant does not hold. The affected partition must stop and report the error. */
public final class InvariantViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    InvariantViolation(String message) {
        super(message);
    }
}
