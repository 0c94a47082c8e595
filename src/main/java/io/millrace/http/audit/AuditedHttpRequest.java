package io.millrace.http.audit;

import io.millrace.http.Endpoint;
import io.millrace.http.Route;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Operation;
import io.millrace.security.audit.AuditKind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The action that an HTTP request attempts, as determined from its method, path and query. Immutable.
 *
 * @param route the path in OpenAPI syntax
 * @param mutating whether the request modifies state
 * @param permissions the permissions it requires
 */
record AuditedHttpRequest(
        String method,
        String route,
        Map<String, String> path,
        Map<String, String> query,
        boolean mutating,
        List<RoutePermission> permissions) {
    /** It changes nothing, but reveals so much that it is audited by default. */
    private static final String DIAGNOSTICS = "/admin/brokers/{broker}/diagnostics";

    private static final List<String> OF_THE_CLUSTER = List.of(
            "/admin/users",
            "/admin/acls",
            "/admin/roles",
            "/admin/quotas",
            "/admin/tokens",
            "/admin/brokers",
            "/admin/cluster",
            "/admin/alerts");

    /** Used before the body is read. Any request that is not read-only counts as a change. */
    static AuditedHttpRequest of(
            Endpoint endpoint, Map<String, String> path, Map<String, String> query, List<RoutePermission> permissions) {
        String method = endpoint.method().name();
        return new AuditedHttpRequest(method, endpoint.path(), path, query, !method.equals("GET"), permissions);
    }

    static AuditedHttpRequest of(Route route, Map<String, String> path, Map<String, String> query) {
        boolean isDryRun = query.containsKey("dry_run") && !"false".equals(query.get("dry_run"));
        String method = route.method().name();
        return new AuditedHttpRequest(
                method,
                route.path(),
                path,
                query,
                route.isMutating() && (!route.readOnly() || isRegistration(method, route.path())) && !isDryRun,
                route.needs().of(path, query));
    }

    /** Returns whether the request registers a schema, as every serializer does when it starts. */
    boolean isRegistration() {
        return isRegistration(method, route);
    }

    private static boolean isRegistration(String method, String route) {
        return method.equals("POST")
                && route.endsWith("/subjects/{subject}/versions")
                && !route.contains("/compatibility/");
    }

    /** Returns the method and route. */
    String name() {
        return method + " " + route;
    }

    AuditKind kind() {
        boolean isOfConsumer =
                route.startsWith("/consumers/") || (route.startsWith("/api/") && route.contains("{group}"));
        if (isOfConsumer && !route.endsWith("/redrive")) {
            return AuditKind.CONSUME;
        }
        if (route.equals(DIAGNOSTICS)) {
            return AuditKind.ADMIN;
        }
        if (!mutating) {
            return permissions.stream().anyMatch(routePermission -> routePermission.operation() == Operation.READ)
                    ? AuditKind.CONSUME
                    : AuditKind.DESCRIBE;
        }
        if (Endpoint.isProducePath(route)) {
            return AuditKind.PRODUCE;
        }
        return OF_THE_CLUSTER.stream().anyMatch(route::startsWith) ? AuditKind.ADMIN : AuditKind.MANAGEMENT;
    }

    /** Returns the type and the name of a target that no permission names, such as a user. The name of the cluster is empty. */
    Map.Entry<String, String> subject(JsonObject body) {
        return switch (route) {
            case "/admin/alerts/mutes" ->
                Map.entry("alert", Objects.toString(body.getValue("alert"), query.getOrDefault("alert", "")));
            case "/admin/roles" -> Map.entry("role", Objects.toString(body.getValue("name"), ""));
            case "/admin/mirrors" -> Map.entry("link", Objects.toString(body.getValue("name"), ""));
            default ->
                Stream.of("user", "role", "broker", "subject", "context", "topic", "link", "backup", "id")
                        .filter(path::containsKey)
                        .map(name -> Map.entry(name, path.getOrDefault(name, "")))
                        .findFirst()
                        .orElse(Map.entry("cluster", ""));
        };
    }
}
