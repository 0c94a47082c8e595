package io.millrace.http;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The complete set of HTTP routes. Immutable. */
public final class RouteTable {
    private final List<Route> routes;
    private final List<StreamRoute> streams;
    private final @Nullable Interceptor interceptor;

    /** Sees each request of the application API that has been admitted. Called on the request's event loop. */
    @FunctionalInterface
    public interface Interceptor {
        /** Returns the response. It may call {@code next} later, or not at all. For a stream, {@code next} starts it, and only a failure is sent. */
        Future<ApiReply> intercept(RoutingContext context, Endpoint endpoint, Supplier<Future<ApiReply>> next);
    }

    private RouteTable(Builder builder) {
        this.interceptor = builder.interceptor;
        this.routes = List.copyOf(builder.routes);
        this.streams = List.copyOf(builder.streams);
    }

    public List<Route> routes() {
        return routes;
    }

    public List<StreamRoute> streams() {
        return streams;
    }

    public Optional<Interceptor> interceptor() {
        return Optional.ofNullable(interceptor);
    }

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Collects routes, each with its {@link RequiredPermissions}. The first matching route handles a request.
     * Confined to broker startup.
     */
    public static final class Builder {
        private final List<Route> routes = new ArrayList<>();
        private final List<StreamRoute> streams = new ArrayList<>();

        private @Nullable Interceptor interceptor;

        private Builder() {}

        public void intercept(Interceptor only) {
            interceptor = only;
        }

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

        void add(Route route) {
            validate(route);
            routes.add(route);
        }

        void add(StreamRoute stream) {
            validate(stream);
            streams.add(stream);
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
