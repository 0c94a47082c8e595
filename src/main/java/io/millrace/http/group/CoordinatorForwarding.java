package io.millrace.http.group;

import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.Problems;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import java.util.function.UnaryOperator;

/** Forwards requests to the coordinator of the group in their path. Thread-safe because it has no state of its own. */
record CoordinatorForwarding(CoordinatorLookup coordinators, ForwardedRequests forwarded) {
    static final int TIMEOUT_MS = 10_000;

    /** Returns the forwarding for a request about an existing group. */
    UnaryOperator<ApiHandler> as(String name) {
        return forwarded.toOwner(
                name,
                request -> Future.succeededFuture(
                        Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                                .nodeId()),
                TIMEOUT_MS);
    }
}
