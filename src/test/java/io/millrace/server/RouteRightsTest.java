package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.Endpoint;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Operation;
import io.millrace.testkit.KnownRoutes;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the routes of a broker, and the permissions that they require, with the reviewed list. */
class RouteRightsTest {
    /** Each route of the registry is there once more, with the same needs. */
    private static final String IN_CONTEXT = "/contexts/{context}/";

    @Test
    void areKnownOfEveryRoute(@TempDir Path dir) throws Exception {
        BrokerConfig config = BrokerConfig.defaults()
                .with("listeners", "PLAINTEXT://127.0.0.1:0")
                .with("http.port", "0")
                .with("log.dirs", dir.toString());
        MillraceBroker node = MillraceBroker.start(config, SystemClock.INSTANCE);
        RouteTable table = node.routes();
        node.close();

        List<String> lines = Stream.concat(
                        table.routes().stream(), table.streams().stream().filter(stream -> !stream.isPage()))
                .filter(endpoint -> !endpoint.path().startsWith(IN_CONTEXT))
                .map(RouteRightsTest::line)
                .distinct()
                .sorted()
                .toList();

        List<String> known = KnownRoutes.lines();
        assertThat(lines.stream().filter(line -> !known.contains(line)))
                .as("routes that no rights.txt lists")
                .isEmpty();
        assertThat(known.stream().filter(line -> !lines.contains(line)))
                .as("listed routes that do not exist")
                .isEmpty();
    }

    @Test
    void refusesARouteWhoseNeedIsAboutWhatItsPathDoesNotName() {
        RouteTable.Builder routes = RouteTable.builder();

        assertThatThrownBy(
                        () -> routes.get("/admin/things/{thing}", RequiredPermissions.onTopic(Operation.READ), "Stub")
                                .handle(Void.class, request -> Future.succeededFuture()))
                .hasMessageContaining("GET /admin/things/{thing}")
                .hasRootCauseMessage("the route has no path parameter {topic}, only [thing]");
    }

    private static String line(Endpoint endpoint) {
        String needed = endpoint.staticPermissions().stream()
                .map(routePermission -> routePermission.operation() + " " + routePermission.kind()
                        + (routePermission.masked() ? " (or masked)" : ""))
                .collect(Collectors.joining(", "));
        return endpoint.path() + " " + endpoint.method() + ": "
                + (needed.isEmpty() ? "nothing that its path tells" : needed);
    }
}
