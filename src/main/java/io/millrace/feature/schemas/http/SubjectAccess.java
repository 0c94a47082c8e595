package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.http.CallerPermissions;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import java.util.List;
import java.util.Map;

/**
 * Authorizes schema registry subjects with the permissions on the subject's topic. {@code orders-key}, {@code
 * orders-value} and {@code :.dev:orders-value} map to {@code orders}. Any other subject maps to the topic of the same
 * name, whether or not it exists. Stateless.
 */
public final class SubjectAccess {

    /**
     * Requires permission to see the subject in the path. If the path names only a context, the resource filters out
     * hidden subjects.
     */
    public static final RequiredPermissions TO_SEE = on(Operation.DESCRIBE, List.of());

    private SubjectAccess() {}

    /** Returns the context in a registry path. {@code dev}, {@code .dev} and {@code :.dev:} are equivalent. */
    public static SubjectName context(Map<String, String> path) {
        String name = path.getOrDefault("context", "").replace(":", "");
        return new SubjectName(name.startsWith(".") ? name : "." + name, "");
    }

    /**
     * Returns the scope of a path: a subject, a context or the whole registry. Shared by authorization and resources.
     */
    public static SubjectName scope(Map<String, String> path) {
        return context(path).resolve(path.getOrDefault("subject", ""));
    }

    /** Returns whether a subject is visible to the caller. */
    public static boolean canSee(CallerPermissions callerPermissions, SubjectName subject) {
        return callerPermissions.canSeeTopic(subject.topic());
    }

    /** Returns a lookup of the schemas visible to the caller. An ID is not found if all its subjects are hidden. */
    public static SchemaLookup visibleSchemas(SchemaLookup schemas, CallerPermissions callerPermissions) {
        return Access.ALLOW_ALL.equals(callerPermissions.access())
                ? schemas
                : schemas.restrictedTo(subject -> canSee(callerPermissions, subject));
    }

    /** Requires an operation on the subject in the path. A path that names only a context covers everything in it. */
    public static RequiredPermissions toSubject(Operation operation) {
        return on(operation, List.of(RoutePermission.onCluster(Operation.ALTER)));
    }

    /** Requires an operation on the config of the subject in the path, of a context or of the registry. */
    public static RequiredPermissions toConfig(Operation operation) {
        return on(operation, List.of(RoutePermission.onCluster(operation)));
    }

    private static RequiredPermissions on(Operation operation, List<RoutePermission> withoutSubject) {
        return (path, query) -> {
            String topic = scope(path).topic();
            return topic.isEmpty() ? withoutSubject : List.of(RoutePermission.onTopic(operation, topic));
        };
    }
}
