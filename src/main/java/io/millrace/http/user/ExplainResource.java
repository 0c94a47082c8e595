package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AuthorizationDecision;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Explains what a principal may do and which ACLs decide it. Thread-safe because it has no state of its own. */
final class ExplainResource {
    /**
     * The maximum number of ACLs listed per decision. If none is decisive, all ACLs on the resource would be listed.
     */
    private static final int MAX_REASONS = 100;

    private final AccessService access;

    ExplainResource(AccessService access) {
        this.access = access;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get(
                "/admin/acls/explain",
                onCluster(DESCRIBE),
                this::explain,
                "principal",
                "groups",
                "operation",
                "resource_type",
                "resource_name",
                "host");
    }

    /** Explains one operation or, if none is given, every operation of the resource type. */
    private Future<ApiReply> explain(ApiRequest request) {
        if (!access.isEnabled()) {
            throw AclResource.aclsDisabledError();
        }
        Caller caller = new Caller(
                AclJson.principal(requiredParameter(request, "principal")),
                request.queryParameter("host").orElse("127.0.0.1"),
                groups(request));
        ResourceKind kind =
                AclJson.parseEnum(ResourceKind.values(), "resource_type", requiredParameter(request, "resource_type"));
        String name = kind == ResourceKind.CLUSTER
                ? ResourcePattern.CLUSTER_NAME
                : requiredParameter(request, "resource_name");
        JsonObject reply = new JsonObject()
                .put("principal", caller.principal())
                .put("resource_type", kind.name())
                .put("resource_name", name)
                .put("host", caller.host());
        Function<Operation, JsonObject> decision = operation -> decision(caller, operation, kind, name);
        return Future.succeededFuture(ApiReply.json(request.queryParameter("operation")
                .map(word -> reply.mergeIn(decision.apply(AclJson.parseEnum(Operation.values(), "operation", word))))
                .orElseGet(() -> reply.put(
                        "decisions",
                        new JsonArray(
                                AclJson.operations(kind).stream().map(decision).toList())))));
    }

    private static Set<String> groups(ApiRequest request) {
        return Arrays.stream(request.queryParameter("groups").orElse("").split(",", -1))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toSet());
    }

    private JsonObject decision(Caller caller, Operation operation, ResourceKind kind, String name) {
        AuthorizationDecision authorizationDecision =
                access.explain(caller, operation, kind, name).orElseThrow(AclResource::aclsDisabledError);
        JsonArray reasons = new JsonArray();
        authorizationDecision.acls().stream().limit(MAX_REASONS).forEach(rule -> reasons.add(reason(rule, caller)));
        return new JsonObject()
                .put("operation", operation.name())
                .put("allowed", authorizationDecision.allowed())
                .put("reason", authorizationDecision.reason().name())
                .put("acls", reasons)
                .put("acls_total", authorizationDecision.acls().size());
    }

    /** Renders an ACL. For a role's ACL, adds the user or group {@code through} which the caller has the role. */
    private JsonObject reason(AclEntry rule, Caller caller) {
        JsonObject reason = AclJson.json(rule);
        access.roles().grantedVia(rule.principal(), caller).ifPresent(member -> reason.put("through", member));
        return reason;
    }

    private static String requiredParameter(ApiRequest request, String name) {
        return request.queryParameter(name)
                .filter(value -> !value.isEmpty())
                .orElseThrow(
                        () -> new RequestRejectedException(
                                ProblemCode.BAD_PARAMETER,
                                "The parameter '" + name
                                        + "' is missing. Example: principal=ann&operation=read&resource_type=topic&resource_name=orders."));
    }
}
