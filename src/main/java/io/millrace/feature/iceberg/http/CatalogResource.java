package io.millrace.feature.iceberg.http;

import io.millrace.metadata.ClusterView;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.feature.iceberg.http.FileKeys.FileKey;
import io.millrace.feature.iceberg.http.TableNames.Meant;
import io.millrace.security.access.Operation;
import io.millrace.feature.iceberg.runtime.Tables;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A read-only Apache Iceberg REST catalog with one table per table-enabled topic; see {@link TableNames}. Loading a
 * table first brings it up to date with the records acknowledged so far. Any broker accepts requests, and the table's
 * coordinator does the work.
 */
public final class CatalogResource {
    private static final String TABLE = "/iceberg/v1/namespaces/{namespace}/tables/{table}";
    private static final String KEY = TABLE + "/credentials";
    private static final String LOAD = "iceberg-table";
    private static final String RENEW = "iceberg-key";
    private static final String LOAD_REJECTED = "iceberg-rejected-table";
    private static final String RENEW_REJECTED = "iceberg-rejected-key";
    private static final String LIST = "iceberg-tables";
    /** Longer than the maximum time that a topic can make its readers wait. */
    private static final long TIMEOUT_MS = 70_000;

    /**
     * Clients call only the listed endpoints. Write endpoints are listed so that writers get an explanation instead of
     * a generic client-side error.
     */
    private static final List<String> ENDPOINTS = List.of(
            "GET /v1/{prefix}/namespaces",
            "GET /v1/{prefix}/namespaces/{namespace}",
            "HEAD /v1/{prefix}/namespaces/{namespace}",
            "GET /v1/{prefix}/namespaces/{namespace}/tables",
            "GET /v1/{prefix}/namespaces/{namespace}/tables/{table}",
            "HEAD /v1/{prefix}/namespaces/{namespace}/tables/{table}",
            "GET /v1/{prefix}/namespaces/{namespace}/tables/{table}/credentials",
            "POST /v1/{prefix}/namespaces",
            "DELETE /v1/{prefix}/namespaces/{namespace}",
            "POST /v1/{prefix}/namespaces/{namespace}/properties",
            "POST /v1/{prefix}/namespaces/{namespace}/tables",
            "POST /v1/{prefix}/namespaces/{namespace}/tables/{table}",
            "DELETE /v1/{prefix}/namespaces/{namespace}/tables/{table}",
            "POST /v1/{prefix}/tables/rename");

    private final Tables tables;
    private final ClusterView cluster;
    private final TableNames names;
    private final TableKeys keys;
    private final TableSchemaAccess schemas;
    private final Answerers load;
    private final Answerers renew;

    /**
     * The handlers for a topic's table and for its table of rejected records. Both take the topic name from the path.
     */
    private record Answerers(ApiHandler rows, ApiHandler rejected) {}

    public CatalogResource(
            Tables tables,
            ClusterView cluster,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            TableKeys keys,
            TableSchemaAccess schemas) {
        this.schemas = schemas;
        this.tables = tables;
        this.cluster = cluster;
        this.names = new TableNames(cluster, nodes, LIST);
        this.keys = keys;
        this.load = new Answerers(
                forwarded.byOwner(LOAD, this::coordinator, TIMEOUT_MS, request -> loadHere(request, false)),
                forwarded.byOwner(LOAD_REJECTED, this::coordinator, TIMEOUT_MS, request -> loadHere(request, true)));
        this.renew = new Answerers(
                forwarded.byOwner(RENEW, this::coordinator, TIMEOUT_MS, request -> renewHere(request, false)),
                forwarded.byOwner(RENEW_REJECTED, this::coordinator, TIMEOUT_MS, request -> renewHere(request, true)));
        nodes.register(
                LIST,
                request -> tables.all()
                        .map(all -> new JsonArray(
                                all.stream().flatMap(TableNames::of).toList()))
                        .map(ApiReply::json));
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/iceberg/v1/config", RequiredPermissions.NOTHING, request -> config(), "warehouse")
                .inCatalog()
                .get(
                        "/iceberg/v1/namespaces",
                        RequiredPermissions.NOTHING,
                        this::namespaces,
                        "parent",
                        "pageToken",
                        "pageSize")
                .inCatalog()
                .get("/iceberg/v1/namespaces/{namespace}", RequiredPermissions.NOTHING, this::namespace)
                .inCatalog()
                .head("/iceberg/v1/namespaces/{namespace}", RequiredPermissions.NOTHING, this::namespace)
                .inCatalog()
                .get(
                        "/iceberg/v1/namespaces/{namespace}/tables",
                        RequiredPermissions.ASKED_BY_RESOURCE,
                        this::list,
                        "pageToken",
                        "pageSize")
                .inCatalog()
                .get(
                        TABLE,
                        RequiredPermissions.ASKED_BY_RESOURCE,
                        request -> of(request, Operation.READ, load),
                        "snapshots",
                        "referenced-by")
                .inCatalog()
                .get(
                        KEY,
                        RequiredPermissions.ASKED_BY_RESOURCE,
                        request -> of(request, Operation.READ, renew),
                        "planId",
                        "referenced-by")
                .inCatalog()
                .head(TABLE, RequiredPermissions.ASKED_BY_RESOURCE, request -> of(request, Operation.DESCRIBE, load))
                .inCatalog();
    }

    private static Future<ApiReply> config() {
        return Future.succeededFuture(ApiReply.json(new JsonObject()
                .put("defaults", new JsonObject())
                .put("overrides", new JsonObject())
                .put("endpoints", new JsonArray(ENDPOINTS))));
    }

    private Future<ApiReply> namespaces(ApiRequest request) {
        JsonArray found = new JsonArray();
        if (request.queryParameter("parent").filter(parent -> !parent.isEmpty()).isEmpty()) {
            TableNames.NAMESPACES.forEach(name -> found.add(new JsonArray().add(name)));
        }
        return Future.succeededFuture(ApiReply.json(new JsonObject().put("namespaces", found)));
    }

    private Future<ApiReply> namespace(ApiRequest request) {
        String name = TableNames.namespace(request, ProblemCode.NAMESPACE_NOT_FOUND);
        return Future.succeededFuture(ApiReply.json(
                new JsonObject().put("namespace", new JsonArray().add(name)).put("properties", new JsonObject())));
    }

    // ---- tables

    private Future<ApiReply> list(ApiRequest request) {
        return names.in(request).map(found -> {
            JsonArray identifiers = new JsonArray();
            JsonArray namespace = new JsonArray().add(TableNames.namespace(request, ProblemCode.NAMESPACE_NOT_FOUND));
            found.forEach(name ->
                    identifiers.add(new JsonObject().put("namespace", namespace).put("name", name)));
            return ApiReply.json(new JsonObject().put("identifiers", identifiers));
        });
    }

    private Future<ApiReply> of(ApiRequest request, Operation operation, Answerers answerers) {
        return names.meant(request).compose(meant -> {
            String topic = meant.topic();
            if (!request.rights().seeTopic(topic)) {
                throw new RequestRejectedException(missing(request, meant));
            }
            request.rights().require(RoutePermission.onTopic(operation, topic));
            ApiHandler handler = meant.isRejected() ? answerers.rejected() : answerers.rows();
            ApiRequest exact = request.at(Map.of("table", topic));
            if (tables.leader(topic).isPresent()) {
                return handler.handle(exact);
            }
            return names.isWanted(topic)
                    ? tables.prepare().compose(prepared -> handler.handle(exact))
                    : Future.failedFuture(new RequestRejectedException(missing(request, meant)));
        });
    }

    private Future<Integer> coordinator(ApiRequest request) {
        return tables.leader(request.pathParameter("table"))
                .map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(new RequestRejectedException(
                        ProblemCode.NO_COORDINATOR, "The table coordinator is not available. Retry shortly.")));
    }

    private Future<ApiReply> loadHere(ApiRequest request, boolean isRejected) {
        Meant meant = new Meant(request.pathParameter("table"), isRejected);
        boolean isHead = request.method().name().equals("HEAD");
        return cluster.image()
                .topic(meant.topic())
                .filter(registered -> !isHead)
                .map(registered -> tables.findFresh(registered.id(), meant.topic()))
                .orElseGet(() -> tables.find(meant.topic()))
                .map(found -> existing(request, meant, found))
                .compose(table -> {
                    if (isHead) {
                        return Future.succeededFuture(ApiReply.noContent());
                    }
                    return key(request, meant, table)
                            .map(key -> LoadTableResponses.of(
                                    request, tables.load(table, isRejected), key, meant.path() + "/credentials"));
                });
    }

    private Future<FileKey> key(ApiRequest request, Meant meant, TopicTable table) {
        String uuid = (meant.isRejected() ? table.rejected() : table.rows()).uuid();
        return schemas.require(request.rights(), table)
                .compose(allowed -> keys.make(
                        meant.topic(), uuid, request.rights().caller(), holder -> schemas.allows(holder, table)));
    }

    private Future<ApiReply> renewHere(ApiRequest request, boolean isRejected) {
        Meant meant = new Meant(request.pathParameter("table"), isRejected);
        return tables.find(meant.topic())
                .map(found -> existing(request, meant, found))
                .compose(table -> key(request, meant, table)
                        .map(key -> LoadTableResponses.of(
                                key, tables.load(table, isRejected).location())));
    }

    private TopicTable existing(ApiRequest request, Meant meant, Outcome<Optional<TopicTable>> found) {
        if (found instanceof Outcome.Refused<Optional<TopicTable>> refused) {
            throw new RequestRejectedException(
                    ProblemCode.NO_COORDINATOR, refused.refusal().message());
        }
        TopicTable table = ((Outcome.Done<Optional<TopicTable>>) found)
                .value()
                .orElseThrow(() -> new RequestRejectedException(missing(request, meant)));
        requireLiving(meant.topic(), table);
        return table;
    }

    /** Rows of a deleted topic must not be served for a new topic with the same name. */
    private void requireLiving(String name, TopicTable table) {
        if (names.isWanted(name)
                && cluster.image()
                        .topic(name)
                        .filter(topic -> !topic.id().equals(table.topic()))
                        .isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Table " + name
                            + " still contains the rows of a deleted topic with the same name. To replace them with the"
                            + " records of the new topic, run: millrace table drop " + name);
        }
    }

    private Problem missing(ApiRequest request, Meant meant) {
        String topic = meant.topic();
        return new Problem(
                ProblemCode.TABLE_NOT_FOUND,
                "Table '" + request.pathParameter("table") + "' does not exist."
                        + (cluster.image().topic(topic).isPresent()
                                        && request.rights().seeTopic(topic)
                                ? " The topic exists. To enable its table, run: millrace topic alter " + topic
                                        + " -c table.enable=true"
                                : ""));
    }
}
