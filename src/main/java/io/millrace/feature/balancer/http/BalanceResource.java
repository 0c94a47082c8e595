package io.millrace.feature.balancer.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.balancer.runtime.Balancer;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.move.MoveImage;
import io.vertx.core.Future;

/** Serves the balancer's state, moves, plan and history. Thread-safe because it has no mutable state. */
public final class BalanceResource {
    private static final String HANDLER = "balance";
    private static final long TIMEOUT_MS = 4_000;
    private static final int DEFAULT_LIMIT = 100;
    private static final int OK = 200;

    private final Balancer balancer;
    private final ClusterView cluster;
    private final ForwardedRequests forwarded;

    public BalanceResource(Balancer balancer, ClusterView cluster, ForwardedRequests forwarded) {
        this.balancer = balancer;
        this.cluster = cluster;
        this.forwarded = forwarded;
    }

    public void addTo(RouteTable.Builder routes) {
        forwarded.register(HANDLER, request -> here(request).map(ApiReply::ok));
        routes.get(
                        "/admin/balance",
                        onCluster(DESCRIBE),
                        "Returns the balancer's state, its moves in flight, its plan and its history")
                .query(Param.number("limit", "Maximum number of moves in each list"))
                .handle(BalanceReport.class, this::fromController);
    }

    /** If the controller is down, this broker reports that, and the moves in its metadata. */
    private Future<BalanceReport> fromController(ApiRequest request) {
        int controller = cluster.image().controllerId();
        if (controller == forwarded.nodeId() || !cluster.image().brokers().containsKey(controller)) {
            return here(request);
        }
        return forwarded
                .onNode(controller, HANDLER, request, TIMEOUT_MS)
                .transform(reply -> reply.succeeded() && reply.result().status() == OK
                        ? Future.succeededFuture(reply.result().bodyAs(BalanceReport.class))
                        : here(request));
    }

    private Future<BalanceReport> here(ApiRequest request) {
        int limit = (int) request.queryNumber("limit", DEFAULT_LIMIT, 0, MoveImage.MAX_HISTORY);
        BalanceJson json = new BalanceJson(request.permissions()::canSeeTopic, limit);
        return balancer.status().map(status -> json.of(status, forwarded.nodeId()));
    }
}
