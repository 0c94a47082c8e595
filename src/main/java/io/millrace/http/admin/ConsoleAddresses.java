package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.HttpConfig;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;

/**
 * Lists each broker's console address, so that a page can link to other brokers when its own fails. Thread-safe because
 * it has no mutable state.
 */
public final class ConsoleAddresses {
    private static final String LOCAL_ADDRESS = "console-place";

    public record ConsoleAddress(int broker, String scheme, String host, int port) {}

    public record ConsoleList(
            List<ConsoleAddress> consoles,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    private final HttpConfig http;
    private final ScatterGather nodes;
    private final int nodeId;

    public ConsoleAddresses(HttpConfig http, ScatterGather nodes, int nodeId) {
        this.http = http;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serveSync(LOCAL_ADDRESS, request -> localAddress());
        routes.get(
                        "/admin/consoles",
                        onCluster(DESCRIBE),
                        "Lists the console URLs of all brokers, so that the console can fail over to another broker")
                .handle(
                        ConsoleList.class,
                        request -> nodes.query(LOCAL_ADDRESS, request)
                                .map(found -> new ConsoleList(found.as(ConsoleAddress.class), found.unresponsive())));
    }

    /** Empty if the port is unknown. An empty host means all interfaces. */
    private List<ConsoleAddress> localAddress() {
        String scheme = http.tls().isPresent() ? "https" : "http";
        return http.port() <= 0 ? List.of() : List.of(new ConsoleAddress(nodeId, scheme, http.host(), http.port()));
    }
}
