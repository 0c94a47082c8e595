package io.millrace.api;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import org.apache.kafka.common.protocol.Errors;

/** The caller may not ask this at all; the answer is the one that Kafka has for the whole request. */
public final class AccessRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Errors error;

    public AccessRefused(Errors error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** Somebody may not do this. */
    static AccessRefused of(RequestContext context, Operation operation, ResourceKind kind, String name) {
        return new AccessRefused(error(kind), complaint(context, operation, kind, name));
    }

    /** Says who may not do what. */
    public static String complaint(RequestContext context, Operation operation, ResourceKind kind, String name) {
        return context.principal() + " is not authorized to " + operation + " " + new ResourcePattern(kind, name, false)
                + ".";
    }

    /** What Kafka says to those who may not touch a resource of this kind. */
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
