package io.millrace.http.user;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.http.user.AclJson.Acl;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AuthorizationDecision;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains what a principal may do and which ACLs decide it. Thread-safe because it has no state of its own. */
final class ExplainResource {
    /**
     * The maximum number of ACLs listed per decision. If none is decisive, all ACLs on the resource would be listed.
     */
    private static final int MAX_REASONS = 100;

    record DecidingAcl(
            @JsonUnwrapped Acl acl,

            @Doc("Role member (user or group) through which the ACL applies") @JsonInclude(NON_NULL) @Nullable
            String viaMember) {}

    record AclDecision(Operation operation, boolean allowed, String reason, List<DecidingAcl> acls, int aclsTotal) {}

    record AclExplanation(
            String principal,
            ResourceKind resourceType,
            String resourceName,
            String host,
            @JsonUnwrapped @Nullable AclDecision decision,
            @JsonInclude(NON_NULL) @Nullable List<AclDecision> decisions) {}

    private final AccessService access;

    ExplainResource(AccessService access) {
        this.access = access;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/acls/explain",
                        onCluster(DESCRIBE),
                        "Checks whether a principal is authorized for an operation, and returns the deciding ACLs. Without an operation, checks all operations")
                .query(AclQueryFilter.PERMISSION)
                .query(
                        Param.text("groups", "Comma-separated groups that the principal receives on authentication"),
                        Param.text("host", "IP address of the client"))
                .handleSync(AclExplanation.class, this::explain);
    }

    /** Explains one operation or, if none is given, every operation of the resource type. */
    private AclExplanation explain(ApiRequest request) {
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
        Function<Operation, AclDecision> decide = operation -> decision(caller, operation, kind, name);
        AclDecision one = request.queryParameter("operation")
                .map(word -> decide.apply(AclJson.parseEnum(Operation.values(), "operation", word)))
                .orElse(null);
        List<AclDecision> all =
                one == null ? AclJson.operations(kind).stream().map(decide).toList() : null;
        return new AclExplanation(caller.principal(), kind, name, caller.host(), one, all);
    }

    private static Set<String> groups(ApiRequest request) {
        return Arrays.stream(request.queryParameter("groups").orElse("").split(",", -1))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toSet());
    }

    private AclDecision decision(Caller caller, Operation operation, ResourceKind kind, String name) {
        AuthorizationDecision decision =
                access.explain(caller, operation, kind, name).orElseThrow(AclResource::aclsDisabledError);
        List<DecidingAcl> acls = decision.acls().stream()
                .limit(MAX_REASONS)
                .map(acl -> new DecidingAcl(
                        Acl.of(acl),
                        access.roles().grantedVia(acl.principal(), caller).orElse(null)))
                .toList();
        return new AclDecision(
                operation,
                decision.allowed(),
                decision.reason().name(),
                acls,
                decision.acls().size());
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
