package io.millrace.security.access;

/** The permissions of one caller. Thread-safe. */
public interface Access {
    /** Allows everything. Used when authorization is disabled. */
    Access ALLOW_ALL = new Access() {
        @Override
        public int authorizedOperations(ResourceKind kind, String name) {
            return Operation.ALL_MASK;
        }

        @Override
        public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
            return true;
        }
    };

    /** Returns the operations allowed on a resource, as a bit mask. */
    int authorizedOperations(ResourceKind kind, String name);

    /** Returns whether the operation is allowed on at least one resource of this type. The resource need not exist. */
    boolean allowsByResourceType(Operation operation, ResourceKind kind);

    default boolean allows(Operation operation, ResourceKind kind, String name) {
        return (authorizedOperations(kind, name) & operation.bit()) != 0;
    }

    /** Returns the resource that a denied caller lacks the permission on: the named one, or one of its {@link TopicLinks}. */
    default String deniedResource(Operation operation, ResourceKind kind, String name) {
        return name;
    }

    /** Returns whether the caller's API token excludes the operation, so that no ACL can allow it. */
    default boolean isOutOfScope(Operation operation, ResourceKind kind, String name) {
        return false;
    }

    /** Returns whether the operation is allowed on the cluster resource. */
    default boolean allowsOnCluster(Operation operation) {
        return allows(operation, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
    }
}
