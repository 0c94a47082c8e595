package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.MediaTypes;
import io.millrace.http.RouteTable;
import io.millrace.http.ServerSentEvent;
import io.millrace.http.StreamRoute;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Streams the cluster state and this broker's metrics as Server-Sent Events: one immediately, then one every two
 * seconds. Events are skipped while a client is behind. Thread-safe because each stream is owned by its connection's
 * event loop.
 */
public final class ClusterStream {
    private static final long INTERVAL_MS = 2_000;

    public record ClusterState(
            @JsonUnwrapped ClusterOverview overview,
            boolean readOnly,
            long timeMs,
            List<OtherCluster> clusters,
            BrokerCounters node) {}

    public record OtherCluster(String name, String url) {}

    public record BrokerCounters(
            int id,
            long recordsIn,
            long bytesIn,
            long bytesOut,
            long appends,
            long failedAppends,
            long fetches,
            long logBytes,
            double produceP99Ms,
            double fetchP99Ms,
            double flushP99Ms) {}

    private final Vertx vertx;
    private final Supplier<ClusterState> state;
    private final BooleanSupplier serves;

    /**
     * Creates the handler.
     *
     * @param serves false once the broker starts shutting down; streams then end, so that clients do not consider it
     *     healthy
     */
    public ClusterStream(Vertx vertx, Supplier<ClusterState> state, BooleanSupplier serves) {
        this.vertx = vertx;
        this.state = state;
        this.serves = serves;
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .get("/admin/stream", onCluster(DESCRIBE), "Streams the cluster state as Server-Sent Events")
                .produces(MediaTypes.EVENT_STREAM)
                .returns(ClusterState.class)
                .returns(ServerSentEvent.Failure.class)
                .stream(this::open);
    }

    private void open(RoutingContext context) {
        HttpServerResponse response = context.response();
        StreamRoute.begin(response, MediaTypes.EVENT_STREAM);
        send(response);
        long timer = vertx.setPeriodic(INTERVAL_MS, tick -> send(response));
        response.endHandler(end -> vertx.cancelTimer(timer));
        response.closeHandler(gone -> vertx.cancelTimer(timer));
        response.exceptionHandler(broken -> vertx.cancelTimer(timer));
    }

    private void send(HttpServerResponse response) {
        if (response.closed() || response.ended()) {
            return;
        }
        if (!serves.getAsBoolean()) {
            response.end();
        } else if (!response.writeQueueFull()) {
            response.write(ServerSentEvent.named("cluster", state.get()).toBuffer());
        }
    }
}
