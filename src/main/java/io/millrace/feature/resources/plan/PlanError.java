package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.resources.yaml.InvalidFileException;
import java.util.Optional;

/**
 * Why something that a file declares cannot be done on this cluster. Immutable.
 *
 * @param line where the file declares it; 0 for something that is pruned
 */
public record PlanError(Target target, int line, OperationError error) {

    PlanError(Target target, int line, String message) {
        this(target, line, new OperationError(Reason.INVALID_REQUEST, message));
    }

    /** Returns the error of a change, if its outcome is one. */
    public static Optional<PlanError> of(Change change, Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused
                ? Optional.of(new PlanError(change.target(), change.line(), refused.error()))
                : Optional.empty();
    }

    /** Returns the error for a change that was carried out, but is still needed. */
    public static PlanError notEffective(Change change) {
        return new PlanError(
                change.target(), change.line(), "It still differs from the file. Another client may be changing it.");
    }

    /** Returns the message, after the file, the line and the resource. */
    public String in(String file) {
        return new InvalidFileException.Mistake(line, target + ": " + error.message()).in(file);
    }
}
