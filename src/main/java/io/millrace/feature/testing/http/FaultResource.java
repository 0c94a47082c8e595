package io.millrace.feature.testing.http;

import io.millrace.feature.testing.fault.ClusterFaults;
import io.millrace.feature.testing.fault.FaultList;
import io.millrace.feature.testing.fault.FaultRule;
import io.millrace.feature.testing.fault.FaultStatus;
import io.millrace.feature.testing.kafka.FaultRules;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.function.Function;

/** The routes that inject, list and remove faults. Thread-safe because it has no state of its own. */
public record FaultResource(ClusterFaults faults) {

    public void addTo(RouteTable.Builder routes) {
        RequiredPermissions admin = RequiredPermissions.onCluster(Operation.ALTER);
        routes.post("/testing/faults", admin, "Injects a fault")
                .handle(
                        FaultRule.class,
                        FaultStatus.class,
                        (request, rule) -> faults.inject(
                                HttpFaultRules.covers(rule)
                                        ? HttpFaultRules.normalize(rule)
                                        : FaultRules.normalize(rule)));
        routes.get("/testing/faults", admin, "Lists the injected faults with their hits")
                .handle(FaultList.class, request -> faults.list(ClusterFaults.ALL));
        routes.delete("/testing/faults", admin, "Removes all faults")
                .destructive()
                .handle(FaultList.class, request -> remove(request, ClusterFaults.ALL));
        routes.get("/testing/faults/{id}", admin, "Returns a fault with its hits")
                .handle(FaultStatus.class, request -> one(request, faults::list));
        routes.delete("/testing/faults/{id}", admin, "Removes a fault")
                .destructive()
                .handle(FaultStatus.class, request -> one(request, id -> remove(request, id)));
    }

    private Future<FaultList> remove(ApiRequest request, String id) {
        return request.dryRun() ? faults.list(id) : faults.remove(id);
    }

    private static Future<FaultStatus> one(ApiRequest request, Function<String, Future<FaultList>> operation) {
        String id = request.pathParameter("id");
        return operation
                .apply(id)
                .map(found -> found.faults().stream()
                        .findFirst()
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.FAULT_NOT_FOUND,
                                "Fault '" + id + "' does not exist. A reset or a restart removes all faults.")));
    }
}
