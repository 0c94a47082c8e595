package io.millrace.feature.resources.plan;

/** Thrown when comparing passwords takes longer than one request may. The next request continues the work. */
public final class PlanIncompleteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PlanIncompleteException(int compared, int total) {
        super("Compared the passwords of " + compared + " of " + total + " users.");
    }
}
