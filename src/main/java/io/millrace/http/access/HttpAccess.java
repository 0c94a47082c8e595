package io.millrace.http.access;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Endpoint;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterImage;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAccess;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Authorizes HTTP requests with the same ACLs as Kafka requests. The broker that receives a request decides, and
 * brokers that help serve it trust that decision. Thread-safe because it has no state of its own.
 */
public final class HttpAccess {
    private final AclAuthorizer authorizer;
    private final Set<String> open;
    private final Supplier<ClusterImage> image;

    /**
     * Creates an authorizer.
     *
     * @param open the routes that require no permission
     */
    public HttpAccess(AclAuthorizer authorizer, Set<String> open, Supplier<ClusterImage> image) {
        this.image = image;
        this.authorizer = authorizer;
        this.open = Set.copyOf(open);
    }

    public boolean isEnabled() {
        return authorizer.isEnabled();
    }

    /** Authorizes a request by its path and query. Returns the error, or empty if it is allowed. */
    public Optional<Problem> authorize(
            Caller caller, Endpoint endpoint, Map<String, String> path, Map<String, String> query) {
        if (caller.scope().isPresent() && !endpoint.spec().application()) {
            return Optional.of(new Problem(
                    ProblemCode.NOT_ALLOWED,
                    "API tokens are valid only for the application API under /api/v1. Authenticate as a user for "
                            + endpoint.method() + " " + endpoint.path() + "."));
        }
        String principal = caller.principal();
        Access access = authorizer.of(caller);
        if (Access.ALLOW_ALL.equals(access) || open.contains(endpoint.path())) {
            return Optional.empty();
        }
        return endpoint.needs().of(path, query).stream()
                .flatMap(routePermission -> routePermission.denial(access, principal).stream())
                .findFirst();
    }

    /**
     * Applies {@link HiddenNames} to a report, which is the response to a GET that requires only permission to describe the
     * cluster or a group. Such a permission says nothing about the topics and groups that the report mentions.
     */
    public Future<ApiReply> withoutHiddenNames(Vertx vertx, Endpoint endpoint, ApiRequest request, ApiReply reply) {
        if (!isEnabled()
                || !isReport(endpoint, request)
                || !(authorizer.of(request.permissions().caller()) instanceof AclAccess access)
                || access.isSuperUser()) {
            return Future.succeededFuture(reply);
        }
        return vertx.executeBlocking(
                () -> {
                    HiddenNames hidden = new HiddenNames(image.get(), access);
                    Buffer body = reply.body();
                    if (reply.mediaType().contains("json")) {
                        body = Json.encodeToBuffer(hidden.fromJson(Json.decodeValue(body)));
                    } else if (endpoint.path().equals("/metrics")) {
                        body = Buffer.buffer(hidden.fromMetrics(body.toString()));
                    }
                    return new ApiReply(reply.status(), reply.mediaType(), body, reply.headers());
                },
                false);
    }

    private boolean isReport(Endpoint endpoint, ApiRequest request) {
        if (!endpoint.method().equals(HttpMethod.GET) || open.contains(endpoint.path())) {
            return false;
        }
        List<RoutePermission> needs = endpoint.needs().of(request.path(), request.query());
        return !needs.isEmpty()
                && needs.stream()
                        .allMatch(need -> need.operation() == Operation.DESCRIBE
                                && (need.kind() == ResourceKind.CLUSTER || need.kind() == ResourceKind.GROUP));
    }

    /** Returns a caller's permissions, which are evaluated on each check. */
    public CallerPermissions permissionsOf(Caller caller) {
        return CallerPermissions.of(caller, authorizer);
    }
}
