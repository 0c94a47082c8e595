package io.millrace.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Set;

/**
 * A method and a path whose request or answer is a stream without end, or a file. Immutable.
 *
 * @param path as OpenAPI writes it, or ending in {@code *} for everything below
 * @param needs rights that its address tells of, for as long as it goes on
 * @param mediaType of the body for which this route stands before a {@link Route} of the same path; empty for any
 */
public record StreamRoute(
        HttpMethod method,
        String path,
        Needs needs,
        String mediaType,
        Set<String> query,
        Handler<RoutingContext> handler)
        implements Endpoint {
    /** Where a request that became a WebSocket has its {@link SocketEnd}. */
    public static final String SOCKET = "web socket";

    /** Where a request has what ends its stream with a reason, a {@code Consumer<String>}, when the stream has a way of its own to say so. */
    public static final String END = "end of the stream";

    /** Where a request has the {@link Rights} of who sent it. */
    public static final String RIGHTS = "rights";

    /** The query of a page for people: any parameter. */
    static final Set<String> ANY_QUERY = Set.of("*");

    public StreamRoute {
        query = Set.copyOf(query);
    }

    /** What who sent a request may see and do. */
    public static Rights rights(RoutingContext context) {
        return Objects.requireNonNull(context.get(RIGHTS), "the request was not routed through ApiDispatch");
    }

    /** Whether this is a page or a file for people; it is no part of what is described to programs. */
    public boolean isPage() {
        return query.equals(ANY_QUERY);
    }
}
