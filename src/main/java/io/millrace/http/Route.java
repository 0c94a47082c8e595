package io.millrace.http;

import io.vertx.core.http.HttpMethod;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A method and a path that are answered with one whole reply. Immutable.
 *
 * @param path as OpenAPI writes it: {@code /topics/{topic}}
 * @param needs rights that its address tells of
 * @param query names of the parameters it knows; others are refused
 * @param body what the body is; empty where there is none
 * @param operation the name that this has in the Strimzi bridge, and so in clients that are generated from its description; empty for
 *     what that bridge has not
 * @param asks whether it changes nothing although its method says so, or refuses changes itself on a read-only node
 * @param own how clients of this route always want to hear of problems; empty where their requests say so
 * @param undelivered told of each request whose answer did not reach its client, with the same {@link ApiRequest#EXCHANGE}; for routes that
 *     hand something over that would be lost
 */
public record Route(
        HttpMethod method,
        String path,
        Needs needs,
        Set<String> query,
        Optional<BodySchema> body,
        String operation,
        boolean asks,
        Optional<Dialect> own,
        Optional<ApiHandler> undelivered,
        ApiHandler handler)
        implements Endpoint {
    public Route {
        query = Set.copyOf(query);
    }

    Route withBody(BodySchema schema) {
        return new Route(method, path, needs, query, Optional.of(schema), operation, asks, own, undelivered, handler);
    }

    Route withOperation(String name) {
        return new Route(method, path, needs, query, body, name, asks, own, undelivered, handler);
    }

    Route withDialect(Dialect dialect) {
        return new Route(method, path, needs, query, body, operation, asks, Optional.of(dialect), undelivered, handler);
    }

    Route asking() {
        return new Route(method, path, needs, query, body, operation, true, own, undelivered, handler);
    }

    Route withUndelivered(ApiHandler told) {
        return new Route(method, path, needs, query, body, operation, asks, own, Optional.of(told), handler);
    }

    /** How a client wants to hear of problems that accepts such media types. */
    public Dialect dialect(@Nullable String accept) {
        return own.orElseGet(() -> Dialect.of(accept, !operation.isEmpty()));
    }

    /** Whether this is part of the schema registry, whose clients may send parameters that nobody has told it of. */
    public boolean isOfRegistry() {
        return own.equals(Optional.of(Dialect.REGISTRY));
    }

    /** The schema registry and the Iceberg catalog follow external specifications, whose newer clients send optional parameters. */
    public boolean ignoresUnknownParameters() {
        return isOfRegistry() || own.equals(Optional.of(Dialect.ICEBERG));
    }

    /** Whether this is a route of the registry once more, for clients that are sent into a context by their base address. */
    boolean isAgain() {
        return isOfRegistry() && path.startsWith("/contexts/{context}/");
    }

    /** Whether requests change something, so that a page of another site must not be able to make a browser send them. */
    public boolean changes() {
        return !method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD);
    }

    /** Whether requests move a consumer forward although they are a GET, which any page can make a browser send. */
    public boolean moves() {
        return operation.equals("poll");
    }
}
