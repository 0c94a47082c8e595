package io.millrace.http;

import io.millrace.http.spec.RouteSpec;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;

/**
 * An HTTP method and path whose request or response is an unbounded stream or a file. Immutable.
 *
 * @param path the path in OpenAPI syntax, or a prefix ending in {@code *}
 * @param needs the permissions required by the path and query for the lifetime of the stream
 * @param mediaType the body media type for which this route takes precedence over a {@link Route} with the same path;
 *     empty for any
 */
public record StreamRoute(
        HttpMethod method,
        String path,
        RequiredPermissions needs,
        String mediaType,
        RouteSpec spec,
        Handler<RoutingContext> handler)
        implements Endpoint {
    /** The routing context key of the {@link WebSocketCloser} of a request that was upgraded to a WebSocket. */
    public static final String SOCKET = "web socket";

    /**
     * The routing context key of a {@code Consumer<String>} that ends the stream with a reason. Set by streams that can
     * report one themselves.
     */
    public static final String END = "end of the stream";

    /** The routing context key of the caller's {@link CallerPermissions}. */
    public static final String PERMISSIONS = "rights";

    /** The routing context key of a page's URL of the root. It ends with a slash, and has one of a few values. */
    public static final String ROOT = "root";

    /** The query parameter for an API token (RFC 6750). */
    public static final String TOKEN_PARAMETER = "access_token";

    /** Browser pages accept any query parameter. */
    static final RouteSpec PAGE = RouteSpec.withoutInput("", Map.of());

    /** Returns the caller's permissions. */
    public static CallerPermissions permissions(RoutingContext context) {
        return Objects.requireNonNull(context.get(PERMISSIONS), "the request was not routed through ApiDispatch");
    }

    /** Sets the headers of a response that is sent as it arises. Without the last one, nginx would hold it back until a buffer is full. */
    public static void begin(HttpServerResponse response, String mediaType) {
        response.setChunked(true)
                .putHeader("Content-Type", mediaType)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
    }

    /** A browser cannot set headers on an {@code EventSource} or a WebSocket. */
    public boolean acceptsTokenInQuery() {
        return spec.application() && method.equals(HttpMethod.GET);
    }

    /** Returns whether this is a browser page or static file, which the OpenAPI document omits. */
    public boolean isPage() {
        return spec.equals(PAGE);
    }
}
