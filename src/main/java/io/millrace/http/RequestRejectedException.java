package io.millrace.http;

import java.util.List;

/**
 * Thrown to reject a request while it is being parsed or validated. The resource's caller responds with the problem.
 * This is the only exception in this package that represents an expected outcome, because validation happens deep
 * inside calls that return other values.
 */
public final class RequestRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    public RequestRejectedException(Problem problem) {
        super(problem.detail(), null, false, false); // An expected outcome needs no stack trace.
        this.problem = problem;
    }

    public RequestRejectedException(ProblemCode code, String detail) {
        this(new Problem(code, detail));
    }

    /** Creates a rejection for which the Strimzi bridge has its own message. */
    public RequestRejectedException(ProblemCode code, String detail, String inStrimzi) {
        this(new Problem(code, detail, List.of(inStrimzi)));
    }

    public Problem problem() {
        return problem;
    }
}
