package io.millrace.kafka.api.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ErrorCodes;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Chooses the error for a fenced producer; older versions support only INVALID_PRODUCER_EPOCH. Stateless. */
final class Fencing {
    private Fencing() {}

    /**
     * Returns the error code for a request version.
     *
     * @param namedSince the first version that supports PRODUCER_FENCED
     */
    static short code(Errors error, short version, int namedSince) {
        return error == Errors.PRODUCER_FENCED && version < namedSince
                ? Errors.INVALID_PRODUCER_EPOCH.code()
                : error.code();
    }

    static short code(Optional<OperationError> refusal, short version, int namedSince) {
        return code(ErrorCodes.of(refusal), version, namedSince);
    }

    static short code(Outcome<?> outcome, short version, int namedSince) {
        return code(ErrorCodes.of(outcome), version, namedSince);
    }
}
