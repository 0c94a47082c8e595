package io.millrace.kafka.api.admin;

import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Authorizes config requests: topic and group configs against that resource, all others against the cluster. Stateless.
 */
final class ConfigAuthorization {
    private ConfigAuthorization() {}

    /** Returns the reason for denying an operation on a resource's configs, if any. */
    static Optional<RequestDeniedException> authorizationError(
            RequestContext context, Operation operation, byte type, String name) {
        if (type == ConfigResource.Type.TOPIC.id()) {
            return context.authorizationError(operation, ResourceKind.TOPIC, name);
        }
        return type == ConfigResource.Type.GROUP.id()
                ? context.authorizationError(operation, ResourceKind.GROUP, name)
                : context.authorizationError(operation, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
    }
}
