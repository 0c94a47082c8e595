package io.millrace.feature.schedules.delivery;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;

/** Fails the future of a step of delivery whose error leaves the transaction in an unknown state. */
final class DeliveryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DeliveryException(OperationError error) {
        super(error.message(), null, false, false);
    }

    static <T> T valueOf(Outcome<T> outcome) {
        return outcome.orElseThrow(error -> new DeliveryException(error));
    }
}
