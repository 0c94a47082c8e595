package io.millrace.http;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The permissions that a route requires, derived from the request's path and query and declared with the route. They
 * are checked before the body is read, and periodically while a stream is open. A resource checks anything named in the
 * body itself, through {@link CallerPermissions}. Stateless.
 */
@FunctionalInterface
public interface RequiredPermissions {
    /** For routes that require no permission. */
    RequiredPermissions NONE = (path, query) -> List.of();

    /**
     * For routes whose resource does the authorization: filtered lists, and requests that name their target in the
     * body.
     */
    RequiredPermissions CHECKED_BY_RESOURCE = (path, query) -> List.of();

    /**
     * Returns the permissions that one request requires.
     *
     * @param path the path parameters, as passed to the handler
     * @param query the query parameters, as passed to the handler
     */
    List<RoutePermission> of(Map<String, String> path, Map<String, String> query);

    static RequiredPermissions onCluster(Operation operation) {
        List<RoutePermission> rights = List.of(RoutePermission.onCluster(operation));
        return (path, query) -> rights;
    }

    /** Requires an operation on the {@code {topic}} in the path. */
    static RequiredPermissions onTopic(Operation operation) {
        return on(operation, ResourceKind.TOPIC, "topic");
    }

    /** Requires permission to view records of the {@code {topic}} in the path, in full or masked. */
    static RequiredPermissions toViewTopic() {
        return (path, query) -> List.of(RoutePermission.toView(ApiRequest.parameter(path, "topic")));
    }

    /** Requires an operation on the {@code {group}} in the path. */
    static RequiredPermissions onGroup(Operation operation) {
        return on(operation, ResourceKind.GROUP, "group");
    }

    /** Requires an operation on the transactional {@code {id}} in the path. */
    static RequiredPermissions onTransaction(Operation operation) {
        return on(operation, ResourceKind.TRANSACTIONAL_ID, "id");
    }

    /** Requires an operation on the resource that a path parameter names. */
    static RequiredPermissions on(Operation operation, ResourceKind kind, String parameter) {
        return (path, query) -> List.of(new RoutePermission(operation, kind, ApiRequest.parameter(path, parameter)));
    }

    /** Combines these requirements with others. */
    default RequiredPermissions and(RequiredPermissions others) {
        return (path, query) -> Stream.concat(of(path, query).stream(), others.of(path, query).stream())
                .toList();
    }
}
