package io.millrace.feature.balancer.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.balancer.runtime.Balancer;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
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
        forwarded.register(HANDLER, this::here);
        routes.get("/admin/balance", onCluster(DESCRIBE), this::fromController, "limit");
    }

    /** If the controller is down or runs an older version, this broker reports that, and the moves in its metadata. */
    private Future<ApiReply> fromController(ApiRequest request) {
        int controller = cluster.image().controllerId();
        if (controller == forwarded.nodeId() || !cluster.image().brokers().containsKey(controller)) {
            return here(request);
        }
        return forwarded
                .onNode(controller, HANDLER, request, TIMEOUT_MS)
                .transform(reply -> reply.succeeded() && reply.result().status() == OK
                        ? Future.succeededFuture(reply.result())
                        : here(request));
    }

    private Future<ApiReply> here(ApiRequest request) {
        int limit = (int) request.queryNumber("limit", DEFAULT_LIMIT, 0, MoveImage.MAX_HISTORY);
        BalanceJson json = new BalanceJson(request.permissions()::canSeeTopic, limit);
        return balancer.status().map(status -> ApiReply.json(json.of(status).put("answered_by", forwarded.nodeId())));
    }
}
