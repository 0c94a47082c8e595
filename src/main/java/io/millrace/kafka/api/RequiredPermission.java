package io.millrace.kafka.api;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The permissions that a request requires, checked before its handler runs and registered with the handler in the
 * table. If a request names several resources, the handler authorizes each as it reads it ({@link RequestTopicResolver}, {@link
 * RequestContext#isAuthorized}). Stateless.
 *
 * @param <Q> generated request message
 */
@FunctionalInterface
public interface RequiredPermission<Q extends ApiMessage> {
    /** Returns the reason for denying the whole request, if any. */
    Optional<RequestDeniedException> authorizationError(RequestContext context, Q request);

    /** Requires no permission up front; the handler does any authorization. */
    static <Q extends ApiMessage> RequiredPermission<Q> none() {
        return (context, request) -> Optional.empty();
    }

    /** Requires any one of these operations on the cluster. */
    static <Q extends ApiMessage> RequiredPermission<Q> onCluster(Operation... operations) {
        return (context, request) -> {
            for (Operation operation : operations) {
                if (context.access().allowsOnCluster(operation)) {
                    return Optional.empty();
                }
            }
            return Optional.of(RequestDeniedException.of(
                    context, operations[0], ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME));
        };
    }

    /** Requires an operation on the single resource that a request names. */
    static <Q extends ApiMessage> RequiredPermission<Q> on(
            Operation operation, ResourceKind kind, Function<Q, String> name) {
        return (context, request) -> context.authorizationError(operation, kind, name.apply(request));
    }

    /** Requires an operation on every resource that a request names; null means none. */
    static <Q extends ApiMessage> RequiredPermission<Q> onEach(
            Operation operation, ResourceKind kind, Function<Q, @Nullable List<String>> names) {
        return (context, request) -> {
            List<String> all = names.apply(request);
            return all == null
                    ? Optional.empty()
                    : all.stream()
                            .flatMap(name -> context.authorizationError(operation, kind, name).stream())
                            .findFirst();
        };
    }

    /** Requires both this and {@code other}. */
    default RequiredPermission<Q> and(RequiredPermission<Q> other) {
        return (context, request) ->
                authorizationError(context, request).or(() -> other.authorizationError(context, request));
    }
}
