package io.millrace.testkit;

import io.millrace.http.ApiHandler;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds a table of routes without permissions or schemas, for tests of the server itself. Confined to its test. */
public final class StubRoutes {
    private final RouteTable.Builder routes = RouteTable.builder();

    public StubRoutes get(String path, ApiHandler handler, String... query) {
        declare(routes.get(path, RequiredPermissions.NONE, "Stub"), query).handleRaw(handler);
        return this;
    }

    public StubRoutes post(String path, ApiHandler handler, String... query) {
        declare(routes.post(path, RequiredPermissions.NONE, "Stub"), query).handleRaw(handler);
        return this;
    }

    public StubRoutes delete(String path, ApiHandler handler, String... query) {
        declare(routes.delete(path, RequiredPermissions.NONE, "Stub"), query).handleRaw(handler);
        return this;
    }

    public StubRoutes stream(String path, Handler<RoutingContext> handler, String... query) {
        declare(routes.get(path, RequiredPermissions.NONE, "Stub"), query).stream(handler);
        return this;
    }

    public StubRoutes with(Consumer<RouteTable.Builder> more) {
        more.accept(routes);
        return this;
    }

    public RouteTable build() {
        return routes.build();
    }

    private static RouteDeclaration declare(RouteDeclaration route, String... query) {
        return route.query(
                        Stream.of(query).map(name -> Param.text(name, "Stub")).toList())
                .returns(Object.class);
    }
}
