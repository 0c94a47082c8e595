package io.millrace.feature.resources.plan;

/** Thrown when comparing passwords or checking filters takes longer than one request may. The next request continues the work. */
public final class PlanIncompleteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PlanIncompleteException(String progress) {
        super(progress);
    }
}
