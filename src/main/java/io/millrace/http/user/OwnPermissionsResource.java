package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.NONE;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Returns the caller's own permissions, so that a page offers only allowed actions. Stateless. */
final class OwnPermissionsResource {
    private OwnPermissionsResource() {}

    static void addTo(RouteTable.Builder routes) {
        routes.get("/admin/rights", NONE, OwnPermissionsResource::listPermissions, "topic", "group", "transaction");
    }

    /**
     * Lists the allowed operations on the cluster and on the named topic, group and transactional ID, which need not
     * exist.
     */
    private static Future<ApiReply> listPermissions(ApiRequest request) {
        Access access = request.permissions().access();
        JsonObject reply = new JsonObject()
                .put("principal", request.permissions().caller().principal())
                .put("cluster", allowed(access, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME))
                .put(
                        "create_topics",
                        access.allowsOnCluster(Operation.CREATE)
                                || access.allowsByResourceType(Operation.CREATE, ResourceKind.TOPIC))
                .put("write_topics", access.allowsByResourceType(Operation.WRITE, ResourceKind.TOPIC));
        request.queryParameter("topic")
                .ifPresent(name -> reply.put("topic", allowed(access, ResourceKind.TOPIC, name)));
        request.queryParameter("group")
                .ifPresent(name -> reply.put("group", allowed(access, ResourceKind.GROUP, name)));
        request.queryParameter("transaction")
                .ifPresent(name -> reply.put("transaction", allowed(access, ResourceKind.TRANSACTIONAL_ID, name)));
        return Future.succeededFuture(ApiReply.json(reply));
    }

    private static JsonArray allowed(Access access, ResourceKind kind, String name) {
        return new JsonArray(AclJson.operations(kind).stream()
                .filter(operation -> access.allows(operation, kind, name))
                .map(Operation::name)
                .toList());
    }
}
