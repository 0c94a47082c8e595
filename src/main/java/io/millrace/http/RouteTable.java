package io.millrace.http;

import io.millrace.http.spec.Param;
import io.millrace.http.spec.RouteSpec;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The complete set of HTTP routes. Immutable. */
public final class RouteTable {
    private final List<Route> routes;
    private final List<StreamRoute> streams;

    private RouteTable(Builder builder) {
        this.routes = List.copyOf(builder.routes);
        this.streams = List.copyOf(builder.streams);
    }

    public List<Route> routes() {
        return routes;
    }

    public List<StreamRoute> streams() {
        return streams;
    }

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Collects routes, each with the permissions that it {@link RequiredPermissions}. The first matching route handles a request.
     * Confined to broker startup.
     */
    public static final class Builder {
        private final List<Route> routes = new ArrayList<>();
        private final List<StreamRoute> streams = new ArrayList<>();

        private Builder() {}

        public RouteDeclaration get(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.GET, path, needs, summary);
        }

        public RouteDeclaration head(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.HEAD, path, needs, summary);
        }

        public RouteDeclaration post(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.POST, path, needs, summary);
        }

        public RouteDeclaration put(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.PUT, path, needs, summary);
        }

        public RouteDeclaration patch(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.PATCH, path, needs, summary);
        }

        public RouteDeclaration delete(String path, RequiredPermissions needs, String summary) {
            return new RouteDeclaration(this, HttpMethod.DELETE, path, needs, summary);
        }

        private static RouteSpec untyped(String... query) {
            Map<String, Param> parameters = new HashMap<>();
            for (String name : query) {
                parameters.put(name, Param.text(name, ""));
            }
            return new RouteSpec("", "", parameters, List.of(), Map.of(), false, false);
        }

        public Builder get(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.GET, path, requiredPermissions, handler, query);
        }

        public Builder head(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.HEAD, path, requiredPermissions, handler, query);
        }

        public Builder post(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.POST, path, requiredPermissions, handler, query);
        }

        public Builder put(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.PUT, path, requiredPermissions, handler, query);
        }

        public Builder patch(
                String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.PATCH, path, requiredPermissions, handler, query);
        }

        public Builder delete(
                String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
            return add(HttpMethod.DELETE, path, requiredPermissions, handler, query);
        }

        void add(Route route) {
            validate(route);
            routes.add(route);
        }

        void add(StreamRoute stream) {
            validate(stream);
            streams.add(stream);
        }

        private Builder add(
                HttpMethod method,
                String path,
                RequiredPermissions requiredPermissions,
                ApiHandler handler,
                String... query) {
            Route route = new Route(
                    method,
                    path,
                    requiredPermissions,
                    untyped(query),
                    Optional.empty(),
                    "",
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    handler);
            validate(route);
            routes.add(route);
            return this;
        }

        /** Fails at startup for a route that would fail on its first request. */
        private static void validate(Endpoint endpoint) {
            try {
                endpoint.staticPermissions();
            } catch (IllegalArgumentException unfit) {
                throw new IllegalArgumentException(
                        endpoint.method() + " " + endpoint.path()
                                + " requires a permission on a resource that the route does not identify",
                        unfit);
            }
        }

        /** Sets the body schema of the last added route. */
        public Builder body(BodySchema body) {
            routes.add(routes.remove(routes.size() - 1).withBody(body));
            return this;
        }

        /** Sets the Strimzi bridge operation ID of the last added route. */
        public Builder operationId(String operation) {
            routes.add(routes.remove(routes.size() - 1).withOperation(operation));
            return this;
        }

        /** Sets the handler that is notified when a response of the last added route does not reach the client. */
        public Builder onUndelivered(ApiHandler told) {
            routes.add(routes.remove(routes.size() - 1).withUndelivered(told));
            return this;
        }

        /** Marks the last added route as read-only even though it is a POST. */
        public Builder readOnly() {
            routes.add(routes.remove(routes.size() - 1).asReadOnly());
            return this;
        }

        /** Marks the last added route as a schema registry route. */
        public Builder inRegistry() {
            routes.add(routes.remove(routes.size() - 1).withErrorFormat(ErrorFormat.REGISTRY));
            return this;
        }

        /** Marks the last added route as an Iceberg catalog route. */
        public Builder inCatalog() {
            routes.add(routes.remove(routes.size() - 1).withErrorFormat(ErrorFormat.ICEBERG));
            return this;
        }

        /** Adds a streaming route that accepts any body or none. */
        public Builder stream(
                HttpMethod method,
                String path,
                RequiredPermissions requiredPermissions,
                Handler<RoutingContext> handler,
                String... query) {
            return streamOf("", method, path, requiredPermissions, handler, query);
        }

        /** Adds a streaming route for request bodies of one media type. */
        public Builder streamOf(
                String mediaType,
                HttpMethod method,
                String path,
                RequiredPermissions requiredPermissions,
                Handler<RoutingContext> handler,
                String... query) {
            StreamRoute stream = new StreamRoute(method, path, requiredPermissions, mediaType, untyped(query), handler);
            validate(stream);
            streams.add(stream);
            return this;
        }

        /** Adds a browser page or static file, which requires no permission and accepts any query. */
        public Builder page(HttpMethod method, String path, Handler<RoutingContext> handler) {
            streams.add(new StreamRoute(method, path, RequiredPermissions.NONE, "", StreamRoute.PAGE, handler));
            return this;
        }

        public RouteTable build() {
            return new RouteTable(this);
        }
    }
}
