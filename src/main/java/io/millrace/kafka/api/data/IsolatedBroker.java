package io.millrace.kafka.api.data;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.RequestContext;
import java.util.List;

/**
 * Moves clients away from a broker that has lost contact with the quorum. A client refreshes its metadata over an open
 * connection if it has one, and this broker's metadata would still name it as the leader.
 */
final class IsolatedBroker {

    private IsolatedBroker() {}

    /** Closes the connection after the response if a partition was rejected because this broker is isolated. */
    static <T> void redirectIfRejected(RequestContext context, List<Outcome<T>> outcomes) {
        for (Outcome<T> outcome : outcomes) {
            if (outcome instanceof Outcome.Refused<T> refused
                    && refused.error().reason() == OperationError.Reason.SEPARATED) {
                context.closeConnection(refused.error().message());
                return;
            }
        }
    }
}
