package io.millrace.http;

import io.millrace.common.OperationError;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.Permissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The caller of a request and its permissions under the current ACLs. Any code that accesses a topic, group or other
 * resource for the request authorizes it here, by the name that it accesses. Granted permissions are recorded, so that
 * a stream can be closed when one is revoked. Thread-safe.
 */
public final class CallerPermissions implements Permissions {
    /** The permissions of internal requests, issued by brokers themselves. */
    public static final CallerPermissions INTERNAL = new CallerPermissions(Access.ALLOW_ALL, new Caller("", ""));

    private final Access access;
    private final Caller caller;
    private final Set<RoutePermission> granted = ConcurrentHashMap.newKeySet();

    private CallerPermissions(Access access, Caller caller) {
        this.access = access;
        this.caller = caller;
    }

    public static CallerPermissions of(Caller caller, AclAuthorizer control) {
        return new CallerPermissions(control.liveAccess(caller), caller);
    }

    @Override
    public Caller caller() {
        return caller;
    }

    /** Returns the access used to filter metadata images. */
    public Access access() {
        return access;
    }

    public boolean has(RoutePermission routePermission) {
        return routePermission.isGrantedBy(access);
    }

    /** Returns whether a resource is visible to the caller. */
    public boolean canSee(ResourceKind kind, String name) {
        return access.allows(Operation.DESCRIBE, kind, name);
    }

    @Override
    public Optional<OperationError> denial(Operation operation, ResourceKind kind, String name) {
        return new RoutePermission(operation, kind, name)
                .denial(access, caller.principal())
                .map(problem -> new OperationError(OperationError.Reason.TOPIC_NOT_ALLOWED, problem.detail()));
    }

    @Override
    public boolean canSeeTopic(String name) {
        return canSee(ResourceKind.TOPIC, name);
    }

    /** Rejects the request unless the caller has this permission. */
    public void require(RoutePermission routePermission) {
        rejectIfMissing(routePermission);
        if (this != INTERNAL) { // That instance is shared by all internal requests.
            granted.add(routePermission);
        }
    }

    @Override
    public boolean mayRead(String topic) {
        return has(RoutePermission.onTopic(Operation.READ, topic));
    }

    public boolean mayWrite(String topic) {
        return has(RoutePermission.onTopic(Operation.WRITE, topic));
    }

    /** Returns the permissions that were checked and granted. */
    public List<RoutePermission> granted() {
        return List.copyOf(granted);
    }

    /** Rejects the request unless the caller may create this topic or any topic. */
    public void requireCreation(String topic) {
        Problems.throwIfPresent(creationDenial(topic));
    }

    /** The permission is not recorded, because it is no longer needed once the topic exists. */
    @Override
    public Optional<OperationError> creationDenial(String topic) {
        if (caller.scope().isPresent()) {
            return Optional.of(
                    new OperationError(
                            OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                            "Topic '" + topic
                                    + "' does not exist, and an API token cannot create topics. Create it with: millrace topic create"));
        }
        return access.allowsOnCluster(Operation.CREATE)
                ? Optional.empty()
                : denial(Operation.CREATE, ResourceKind.TOPIC, topic);
    }

    @Override
    public String denialMessage(Operation operation, ResourceKind kind, String name) {
        return new RoutePermission(operation, kind, name).denialMessage(caller.principal());
    }

    private void rejectIfMissing(RoutePermission routePermission) {
        routePermission.denial(access, caller.principal()).ifPresent(problem -> {
            throw new RequestRejectedException(problem);
        });
    }

    /** Returns the error for a previously granted permission that has been revoked, if any. */
    public Optional<Problem> revocationError() {
        return granted.stream()
                .flatMap(routePermission -> routePermission.denial(access, caller.principal()).stream())
                .findFirst();
    }
}
