package io.millrace.http;

import io.millrace.http.spec.RouteSpec;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP method and path that the broker serves, with the required permissions. Immutable. */
public sealed interface Endpoint permits Route, StreamRoute {
    /** A path parameter in OpenAPI syntax. */
    Pattern PARAMETER = Pattern.compile("\\{([a-z_]+)}");

    HttpMethod method();

    /** Returns the path in OpenAPI syntax. */
    String path();

    RequiredPermissions needs();

    RouteSpec spec();

    /** Returns the names of the supported query parameters. */
    default Set<String> query() {
        return spec().query().keySet();
    }

    /**
     * Returns the permissions that every request needs, with {@code {topic}} as a placeholder for the topic name. Fails
     * if a requirement refers to a parameter that the path lacks.
     */
    default List<RoutePermission> staticPermissions() {
        Map<String, String> parameters = new HashMap<>();
        Matcher matcher = PARAMETER.matcher(path());
        while (matcher.find()) {
            parameters.put(matcher.group(1), matcher.group());
        }
        return needs().of(parameters, Map.of());
    }

    /** Returns whether requests produce records. */
    default boolean produces() {
        return method().equals(HttpMethod.POST) && isProducePath(path());
    }

    /** Returns whether requests wait for records and return them. */
    default boolean polls() {
        return method().equals(HttpMethod.GET)
                ? path().matches("/(topics|consumers)/.*/records")
                : path().endsWith("/queues/{group}/receive");
    }

    /** Returns whether a POST to a path in OpenAPI syntax produces records. */
    static boolean isProducePath(String path) {
        return path.startsWith("/topics/{topic}")
                || path.equals("/api/v1/topics/{topic}/records")
                || path.equals("/api/v1/topics/{topic}/batch");
    }
}
