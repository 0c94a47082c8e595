package io.millrace.feature.testing.http;

import io.millrace.feature.testing.reset.ResetRequest;
import io.millrace.feature.testing.reset.ResetResult;
import io.millrace.feature.testing.service.ClusterReset;
import io.millrace.http.Problems;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Operation;

/** The route that resets the cluster. Thread-safe because it has no state of its own. */
public record ResetResource(ClusterReset reset) {

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/testing/reset",
                        RequiredPermissions.onCluster(Operation.ALTER),
                        "Deletes all topics, groups, open transactions, schemas and faults, and creates the declared resources again")
                .destructive()
                .handle(
                        ResetRequest.class,
                        ResetResult.class,
                        (request, body) -> reset.run(body, request.dryRun()).map(Problems::valueOf));
    }
}
