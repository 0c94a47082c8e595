package io.millrace.security.audit;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;

/**
 * An API as described in the audit log. Immutable.
 *
 * @param name a Kafka API name, or an HTTP method and route
 * @param operation the ACL operation that the API requires
 * @param resourceKind the resource type on which the operation is required
 * @param target the type of object that a request names, such as {@code topic} or {@code user}
 */
public record AuditedApi(
        AuditKind kind, Activity activity, String name, Operation operation, ResourceKind resourceKind, String target) {
    /** Describes an API that requires the permission on the named object itself. */
    public AuditedApi(AuditKind kind, Activity activity, String name, Operation operation, ResourceKind resourceKind) {
        this(kind, activity, name, operation, resourceKind, displayName(resourceKind));
    }

    /** Returns the target that stands for a resource type. */
    public static String displayName(ResourceKind kind) {
        return switch (kind) {
            case TOPIC -> "topic";
            case GROUP -> "group";
            case TRANSACTIONAL_ID -> "transactional id";
            case DELEGATION_TOKEN -> "delegation token";
            case USER -> "user";
            case CLUSTER -> "cluster";
        };
    }

    /** Returns the resource name that is checked against the ACLs. */
    String resource(String named) {
        return resourceKind == ResourceKind.CLUSTER ? ResourcePattern.CLUSTER_NAME : named;
    }
}
