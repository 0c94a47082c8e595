package io.millrace.feature.iceberg.http;

import io.millrace.common.config.topic.TableSettings;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.replication.MissingFileMonitor;
import io.millrace.feature.iceberg.runtime.TableLag;
import io.millrace.feature.iceberg.runtime.Tables;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiFunction;

/** The admin API for the tables of topics. Any broker accepts requests, and the table's coordinator does the work. */
public final class TableResource {
    private static final String LIST = "admin-tables";
    private static final long TIMEOUT_MS = 10_000;
    /** How long a request waits for records to be translated again. The work then continues in the background. */
    private static final long RETRY_WAIT_MS = 15_000;

    private static final long RETRY_TIMEOUT_MS = 20_000;

    private final Vertx vertx;
    private final Tables tables;
    private final MissingFileMonitor missingFiles;
    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final TableSchemaAccess schemas;

    public TableResource(
            Vertx vertx,
            Tables tables,
            MissingFileMonitor missingFiles,
            ClusterView cluster,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            TableSchemaAccess schemas) {
        this.schemas = schemas;
        this.vertx = vertx;
        this.tables = tables;
        this.missingFiles = missingFiles;
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.nodes = nodes;
        nodes.serve(
                LIST,
                request -> tables.all()
                        .map(all -> all.stream()
                                .map(table -> TableView.summary(table, lag(table)))
                                .toList()));
    }

    public void addTo(RouteTable.Builder routes) {
        String table = "/admin/tables/{topic}";
        routes.get(
                        "/admin/tables",
                        RequiredPermissions.CHECKED_BY_RESOURCE,
                        "Lists Iceberg tables with their size and lag")
                .handle(TableList.class, this::list);
        onCoordinator(
                routes.get(
                        table,
                        RequiredPermissions.onTopic(Operation.DESCRIBE),
                        "Describes a topic's table: its columns, its snapshots and the reasons for rejected records"),
                "table-view",
                TIMEOUT_MS,
                TableDetails.class,
                this::view);
        onCoordinator(
                routes.post(
                        table + "/retry",
                        RequiredPermissions.onTopic(Operation.ALTER),
                        "Retries the records that the table rejected"),
                "table-retry",
                RETRY_TIMEOUT_MS,
                TableRetry.class,
                this::retry);
        onCoordinator(
                routes.delete(
                                table,
                                RequiredPermissions.onTopic(Operation.DELETE),
                                "Drops a topic's table without deleting the topic")
                        .query(PlanId.PARAMETER)
                        .destructive(),
                "table-drop",
                TIMEOUT_MS,
                DroppedTable.class,
                this::drop);
    }

    private TableLag lag(TopicTable table) {
        TableLag known = tables.lag(table.topic(), table.head().name());
        Optional<String> missing = missingFiles.error(table.topic());
        if (missing.isPresent()) {
            return new TableLag(
                    known.table(),
                    known.lagRecords(),
                    known.lagKnown(),
                    known.lagMs(),
                    known.maxLagMs(),
                    missing.get());
        }
        if (isStillEnabled(table) || !known.error().isEmpty()) {
            return known;
        }
        String why = cluster.image().topic(table.topic()).isPresent()
                ? "table.enable is not true for its topic"
                : "its topic was deleted";
        return new TableLag(table.head().name(), 0, false, 0, 0, why);
    }

    private Future<TableList> list(ApiRequest request) {
        return nodes.queryLeaders(LIST, request, InternalTopics.TABLES)
                .map(responses -> new TableList(
                        responses.as(TableSummary.class).stream()
                                .filter(table -> request.permissions().canSeeTopic(table.name()))
                                .sorted(Comparator.comparing(TableSummary::name))
                                .toList(),
                        responses.unresponsive()));
    }

    /** Completes a route whose action runs on the table's coordinator. */
    private <R> void onCoordinator(
            RouteDeclaration route,
            String name,
            long timeoutMs,
            Class<R> response,
            BiFunction<TopicTable, ApiRequest, Future<R>> action) {
        route.via(this::requireCoordinator)
                .via(forwarded.toOwner(
                        name,
                        request -> Future.succeededFuture(
                                tables.leader(request.pathParameter("topic")).orElse(forwarded.nodeId())),
                        timeoutMs))
                .handle(
                        response,
                        request -> tables.find(request.pathParameter("topic"))
                                .map(Problems::valueOf)
                                .compose(found -> action.apply(found.orElseThrow(() -> notFound(request)), request)));
    }

    private ApiHandler requireCoordinator(ApiHandler handler) {
        return request -> tables.leader(request.pathParameter("topic")).isEmpty()
                ? Future.failedFuture(
                        cluster.image().topic(InternalTopics.TABLES).isPresent()
                                ? TableNames.noCoordinator()
                                : notFound(request))
                : handler.handle(request);
    }

    private RequestRejectedException notFound(ApiRequest request) {
        String name = request.pathParameter("topic");
        return new RequestRejectedException(
                ProblemCode.TABLE_NOT_FOUND,
                cluster.image()
                        .topic(name)
                        .map(topic -> TableSettings.isEnabled(topic.overrides())
                                ? "The table of topic " + name + " is being created. Try again shortly."
                                : "Topic " + name + " has no table. To enable it, run: millrace topic alter " + name
                                        + " -c table.enable=true")
                        .orElse("Table '" + name + "' does not exist."));
    }

    private Future<TableDetails> view(TopicTable table, ApiRequest request) {
        boolean mayRead = request.permissions().mayRead(table.head().name());
        return schemas.allows(request.permissions(), table)
                .map(seesSchemas -> TableView.details(
                        table, lag(table), tables.load(table, false).metadataLocation(), seesSchemas, mayRead));
    }

    private Future<TableRetry> retry(TopicTable table, ApiRequest request) {
        TopicRegistration topic = cluster.image()
                .topic(table.topic())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND,
                        "Topic " + table.head().name() + " and its records have been deleted."));
        long before = rejected(table);
        Promise<TableRetry> result = Promise.promise();
        long timer = vertx.setTimer(RETRY_WAIT_MS, late -> result.tryComplete(new TableRetry(before, "running", null)));
        tables.retry(topic, table)
                .map(after -> new TableRetry(before, "done", rejected(after)))
                .onComplete(done -> {
                    vertx.cancelTimer(timer);
                    if (done.succeeded()) {
                        result.tryComplete(done.result());
                    } else {
                        result.tryFail(new RequestRejectedException(
                                ProblemCode.ILLEGAL_STATE,
                                String.valueOf(done.cause().getMessage())));
                    }
                });
        return result.future();
    }

    private static long rejected(TopicTable table) {
        return table.rejected().currentFiles().stream()
                .mapToLong(file -> file.file().rowCount())
                .sum();
    }

    private Future<DroppedTable> drop(TopicTable table, ApiRequest request) {
        TableSummary summary = TableView.summary(table, lag(table));
        String planId = PlanId.verify(request, "table " + summary.name(), table.topic(), summary.createdMs());
        DroppedTable dropped = new DroppedTable(summary, request.dryRun(), isStillEnabled(table), planId);
        return request.dryRun()
                ? Future.succeededFuture(dropped)
                : tables.drop(table).map(Problems::valueOf).map(gone -> dropped);
    }

    /** Returns whether the topic is still table-enabled and will therefore get a new table. */
    private boolean isStillEnabled(TopicTable table) {
        return cluster.image()
                .topic(table.topic())
                .filter(topic -> TableSettings.isEnabled(topic.overrides()))
                .isPresent();
    }
}
