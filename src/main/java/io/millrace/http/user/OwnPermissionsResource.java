package io.millrace.http.user;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.NONE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns the caller's own permissions, so that a page offers only allowed actions. Stateless. */
final class OwnPermissionsResource {
    @JsonInclude(NON_NULL)
    record OwnPermissions(
            String principal,
            List<Operation> cluster,
            boolean createTopics,
            boolean writeTopics,
            @Nullable List<Operation> topic,
            @Nullable List<Operation> group,
            @Nullable List<Operation> transaction) {}

    private OwnPermissionsResource() {}

    static void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/rights",
                        NONE,
                        "Lists the caller's authorized operations on the cluster and on the specified topic, group and transactional ID")
                .query(
                        Param.text("topic", "Topic for which to list the authorized operations"),
                        Param.text("group", "Group for which to list the authorized operations"),
                        Param.text("transaction", "Transactional ID for which to list the authorized operations"))
                .handleSync(OwnPermissions.class, OwnPermissionsResource::listPermissions);
    }

    /**
     * Lists the allowed operations on the cluster and on the named topic, group and transactional ID, which need not
     * exist.
     */
    private static OwnPermissions listPermissions(ApiRequest request) {
        Access access = request.permissions().access();
        return new OwnPermissions(
                request.permissions().caller().principal(),
                allowed(access, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME),
                access.allowsOnCluster(Operation.CREATE)
                        || access.allowsByResourceType(Operation.CREATE, ResourceKind.TOPIC),
                access.allowsByResourceType(Operation.WRITE, ResourceKind.TOPIC),
                ifNamed(request, "topic", ResourceKind.TOPIC),
                ifNamed(request, "group", ResourceKind.GROUP),
                ifNamed(request, "transaction", ResourceKind.TRANSACTIONAL_ID));
    }

    private static @Nullable List<Operation> ifNamed(ApiRequest request, String parameter, ResourceKind kind) {
        return request.queryParameter(parameter)
                .map(name -> allowed(request.permissions().access(), kind, name))
                .orElse(null);
    }

    private static List<Operation> allowed(Access access, ResourceKind kind, String name) {
        return AclJson.operations(kind).stream()
                .filter(operation -> access.allows(operation, kind, name))
                .toList();
    }
}
