package io.millrace.kafka.api;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import org.apache.kafka.common.protocol.Errors;

/** An authorization failure for a whole request. The client gets Kafka's error response for that request. */
public final class RequestDeniedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Errors error;

    public RequestDeniedException(Errors error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** Creates the failure for a denied operation. */
    static RequestDeniedException of(RequestContext context, Operation operation, ResourceKind kind, String name) {
        return new RequestDeniedException(error(kind), denialMessage(context, operation, kind, name));
    }

    /** Returns a message that names the principal and the denied operation. */
    public static String denialMessage(RequestContext context, Operation operation, ResourceKind kind, String name) {
        return context.principal() + " is not authorized to " + operation + " " + new ResourcePattern(kind, name, false)
                + ".";
    }

    /** Returns Kafka's authorization error for a resource type. */
    public static Errors error(ResourceKind kind) {
        return switch (kind) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case DELEGATION_TOKEN, USER -> Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
            case CLUSTER -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    public Errors error() {
        return error;
    }
}
