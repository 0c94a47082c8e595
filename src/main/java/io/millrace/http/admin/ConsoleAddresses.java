package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.HttpConfig;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * Lists each broker's console address, so that a page can link to other brokers when its own fails. Thread-safe because
 * it has no mutable state.
 */
public final class ConsoleAddresses {
    private static final String LOCAL_ADDRESS = "console-place";

    private final HttpConfig http;
    private final ScatterGather nodes;
    private final int nodeId;

    public ConsoleAddresses(HttpConfig http, ScatterGather nodes, int nodeId) {
        this.http = http;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.registerSync(LOCAL_ADDRESS, request -> localAddress());
        routes.get(
                "/admin/consoles",
                onCluster(DESCRIBE),
                request -> nodes.query(LOCAL_ADDRESS, request).map(found -> found.reply("consoles")));
    }

    /** Empty if the port is unknown. An empty host means all interfaces. */
    private JsonArray localAddress() {
        JsonArray places = new JsonArray();
        return http.port() <= 0
                ? places
                : places.add(new JsonObject()
                        .put("broker", nodeId)
                        .put("scheme", http.tls().isPresent() ? "https" : "http")
                        .put("host", http.host())
                        .put("port", http.port()));
    }
}
