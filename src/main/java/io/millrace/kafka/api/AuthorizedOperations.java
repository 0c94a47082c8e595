package io.millrace.kafka.api;

import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;

/** Computes the authorized-operations bit fields of responses. */
public final class AuthorizedOperations {
    /** The client did not request them. */
    public static final int OMITTED = Integer.MIN_VALUE;

    private AuthorizedOperations() {}

    /** Returns the caller's authorized operations on a resource. */
    public static int of(Access access, ResourceKind kind, String name) {
        return access.authorizedOperations(kind, name) & kind.operations();
    }

    /** Returns the caller's authorized operations on the cluster; none if it may not describe the cluster. */
    public static int ofCluster(Access access) {
        return access.allowsOnCluster(Operation.DESCRIBE)
                ? of(access, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME)
                : 0;
    }
}
