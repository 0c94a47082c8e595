package io.millrace.service.hosted;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;

/** Carries an expected error out of a consumer's chain of asynchronous steps. */
public final class ConsumerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient OperationError error;

    public ConsumerException(OperationError error) {
        super(error.message(), null, false, false);
        this.error = error;
    }

    public ConsumerException(Reason reason, String message) {
        this(new OperationError(reason, message));
    }

    /** Returns an outcome's value, or throws its error. */
    public static <T> T valueOf(Outcome<T> outcome) {
        return outcome.orElseThrow(ConsumerException::new);
    }

    public OperationError error() {
        return error;
    }
}
