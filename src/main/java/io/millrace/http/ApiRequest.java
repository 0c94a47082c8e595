package io.millrace.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request, read completely. Immutable.
 *
 * @param target path and query as the client sent them
 * @param path parameters of the path by name, decoded
 * @param query parameters of the query by name, decoded; each at most once
 * @param headers the few that resources look at, by lower-case name, and what the server found out: {@code scheme},
 *     {@code dialect}, {@link #EXCHANGE}, and who sent it
 * @param rights of who sent it
 */
public record ApiRequest(
        HttpMethod method,
        String target,
        Map<String, String> path,
        Map<String, String> query,
        Map<String, String> headers,
        Buffer body,
        Rights rights) {
    /** What tells this request from all others, where somebody wants to know whether its answer arrived. */
    public static final String EXCHANGE = "exchange";

    public ApiRequest {
        path = Map.copyOf(path);
        query = Map.copyOf(query);
        headers = Map.copyOf(headers);
    }

    /** What a node asks by itself. */
    public ApiRequest(
            HttpMethod method,
            String target,
            Map<String, String> path,
            Map<String, String> query,
            Map<String, String> headers,
            Buffer body) {
        this(method, target, path, query, headers, body, Rights.OF_NODE);
    }

    /** The same request of somebody. */
    public ApiRequest by(Rights caller) {
        return new ApiRequest(method, target, path, query, headers, body, caller);
    }

    /** The same request with other parameters of its path. */
    public ApiRequest at(Map<String, String> otherPath) {
        return new ApiRequest(method, target, otherPath, query, headers, body, rights);
    }

    /** A parameter of the path, which the route makes sure is there. */
    public String pathParameter(String name) {
        return parameter(path, name);
    }

    /** Read here by rights and resources alike. */
    static String parameter(Map<String, String> path, String name) {
        String value = path.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no path parameter {" + name + "}, only " + path.keySet());
        }
        return value;
    }

    /** A number in the path; anything else there is {@code notFound}. */
    public int pathNumber(String name, ProblemCode notFound) {
        String text = pathParameter(name);
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            throw new RequestRefused(notFound, "'" + text + "' in " + target + " must be a number.");
        }
    }

    public Optional<String> queryParameter(String name) {
        return Optional.ofNullable(query.get(name));
    }

    /** A number in the query, or what stands for it when it is missing. */
    public long queryNumber(String name, long otherwise, long least, long most) {
        return new QueryParameters(query::get).number(name, otherwise, least, most);
    }

    /** A switch in the query; there without a value means on. */
    public boolean querySwitch(String name) {
        return new QueryParameters(query::get).isOn(name);
    }

    /** The media type of the body without its parameters, in lower case; empty when the client names none. */
    public String mediaType() {
        return MediaTypes.essence(headers.getOrDefault("content-type", ""));
    }

    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The same request under a name of its own, see {@link #EXCHANGE}. */
    public ApiRequest named(String exchange) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(EXCHANGE, exchange);
        return new ApiRequest(method, target, path, query, more, body, rights);
    }

    /** How the client wants to hear of problems. */
    public Dialect dialect() {
        return Dialect.valueOf(headers.getOrDefault("dialect", Dialect.PROBLEM.name()));
    }

    /** The fields of the body, which must be one JSON object. */
    public JsonFields json() {
        return JsonFields.read(body);
    }

    /** This request with one more query parameter, for another node. */
    public ApiRequest withQuery(String name, String value) {
        Map<String, String> more = new HashMap<>(query);
        more.put(name, value);
        return new ApiRequest(method, target, path, more, headers, body, rights);
    }
}
