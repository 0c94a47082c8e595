package io.millrace.http;

import io.millrace.http.spec.Param;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fully read HTTP request. Immutable.
 *
 * @param target the path and query as the client sent them
 * @param path the decoded path parameters by name
 * @param query the decoded query parameters by name; each occurs at most once
 * @param headers the headers that resources use, by lowercase name, plus values that the server adds: {@code scheme},
 *     {@code dialect}, {@link #REQUEST_ID_HEADER} and the caller's identity
 * @param permissions the caller's permissions
 */
public record ApiRequest(
        HttpMethod method,
        String target,
        Map<String, String> path,
        Map<String, String> query,
        Map<String, String> headers,
        Buffer body,
        CallerPermissions permissions) {
    /** The header with the request's unique ID, set for routes that track response delivery. */
    public static final String REQUEST_ID_HEADER = "exchange";

    public ApiRequest {
        path = Map.copyOf(path);
        query = Map.copyOf(query);
        headers = Map.copyOf(headers);
    }

    /** Returns a copy with different path parameters. */
    public ApiRequest withPath(Map<String, String> otherPath) {
        return new ApiRequest(method, target, otherPath, query, headers, body, permissions);
    }

    /** Returns a path parameter, whose presence the route guarantees. */
    public String pathParameter(String name) {
        return parameter(path, name);
    }

    /** Shared by authorization and resources, so that both see the same value. */
    static String parameter(Map<String, String> path, String name) {
        String value = path.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no path parameter {" + name + "}, only " + path.keySet());
        }
        return value;
    }

    /** Returns a numeric path parameter; any other value fails with {@code notFound}. */
    public int pathNumber(String name, ProblemCode notFound) {
        String text = pathParameter(name);
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            throw new RequestRejectedException(notFound, "'" + text + "' in " + target + " must be a number.");
        }
    }

    public Optional<String> queryParameter(String name) {
        return Optional.ofNullable(query.get(name));
    }

    /** Returns all values of a query parameter that can be repeated. */
    public List<String> queryValues(String name) {
        int start = target.indexOf('?');
        return start < 0
                ? List.of()
                : Stream.of(target.substring(start + 1).split("&", -1))
                        .filter(parameter -> parameter.startsWith(name + "="))
                        .map(parameter ->
                                URLDecoder.decode(parameter.substring(name.length() + 1), StandardCharsets.UTF_8))
                        .toList();
    }

    /** Returns a numeric query parameter, or the default if it is missing. */
    public long queryNumber(String name, long otherwise, long least, long most) {
        return new QueryParameters(query::get).number(name, otherwise, least, most);
    }

    /** Returns a boolean query parameter. A parameter without a value is true. */
    public boolean queryFlag(String name) {
        return new QueryParameters(query::get).flag(name);
    }

    /** Returns the body's media type in lowercase without parameters, or an empty string if the client sent none. */
    public String mediaType() {
        return MediaTypes.essence(headers.getOrDefault("content-type", ""));
    }

    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Returns a copy with a unique request ID; see {@link #REQUEST_ID_HEADER}. */
    public ApiRequest withRequestId(String exchange) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(REQUEST_ID_HEADER, exchange);
        return new ApiRequest(method, target, path, query, more, body, permissions);
    }

    /** Returns the error format that the client expects. */
    public ErrorFormat errorFormat() {
        return ErrorFormat.valueOf(headers.getOrDefault("dialect", ErrorFormat.PROBLEM.name()));
    }

    /** Returns whether the client wants only the plan. */
    public boolean dryRun() {
        return queryFlag(Param.DRY_RUN.name());
    }

    /** Binds the body to a record, and rejects unknown fields. */
    public <T> T bodyAs(Class<T> type) {
        return RequestBodies.bind(body, type, false);
    }

    /** Returns a copy with an additional query parameter, for forwarding to another broker. */
    public ApiRequest withQuery(String name, String value) {
        Map<String, String> more = new HashMap<>(query);
        more.put(name, value);
        return new ApiRequest(method, target, path, more, headers, body, permissions);
    }
}
