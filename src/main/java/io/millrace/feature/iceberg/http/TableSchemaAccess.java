package io.millrace.feature.iceberg.http;

import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.SourceSchemas;
import io.millrace.feature.schemas.http.SubjectAccess;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides whether a user may see the schemas of a table. Its columns, rows and rejection reasons reveal them, and a producer can name any schema
 * of the registry. Thread-safe because it has no state of its own.
 */
public final class TableSchemaAccess {
    private static final List<String> SUBJECT_CONFIGS = List.of("key.schema.subject", "value.schema.subject");

    private final SchemaLookup schemas;
    private final ClusterView cluster;

    public TableSchemaAccess(SchemaLookup schemas, ClusterView cluster) {
        this.schemas = schemas;
        this.cluster = cluster;
    }

    /** Fails unless the user may see every schema of the table. */
    Future<TopicTable> require(CallerPermissions callerPermissions, TopicTable table) {
        return allows(callerPermissions, table).map(isAllowed -> {
            if (!isAllowed) {
                throw new RequestRejectedException(
                        ProblemCode.NOT_ALLOWED,
                        callerPermissions.caller().principal() + " is not authorized to read table "
                                + table.head().name()
                                + ": it has columns from a schema whose subject requires the DESCRIBE permission. Grant"
                                + " DESCRIBE on the topic that corresponds to that subject.");
            }
            return table;
        });
    }

    Future<Boolean> allows(CallerPermissions callerPermissions, TopicTable table) {
        if (Access.ALLOW_ALL.equals(callerPermissions.access())) {
            return Future.succeededFuture(true);
        }
        if (!canReadConfiguredSubjects(callerPermissions, table)) {
            return Future.succeededFuture(false);
        }
        List<Future<Boolean>> each = table.head().schemas().stream()
                .map(schema -> canReadSchema(callerPermissions, schema))
                .toList();
        return Future.all(each).map(all -> !all.list().contains(false));
    }

    /** By name, so that the result does not reveal whether a subject exists. */
    private boolean canReadConfiguredSubjects(CallerPermissions callerPermissions, TopicTable table) {
        return cluster.image().topic(table.topic()).stream()
                .flatMap(topic ->
                        SUBJECT_CONFIGS.stream().map(key -> topic.overrides().getOrDefault(key, "")))
                .filter(subject -> !subject.isEmpty())
                .allMatch(subject ->
                        SubjectAccess.canSee(callerPermissions, SubjectAccess.scope(Map.of("subject", subject))));
    }

    /** A schema that was permanently deleted has no subject left that an ACL could name, and does not lock anyone out. */
    private Future<Boolean> canReadSchema(CallerPermissions callerPermissions, String schema) {
        if (schema.equals(SourceSchemas.ANY)) {
            return Future.succeededFuture(callerPermissions.has(RoutePermission.onCluster(Operation.ALTER)));
        }
        return exists(SubjectAccess.visibleSchemas(schemas, callerPermissions), schema)
                .compose(isSeen -> isSeen
                        ? Future.succeededFuture(true)
                        : exists(schemas, schema).map(isHidden -> !isHidden));
    }

    private static Future<Boolean> exists(SchemaLookup lookup, String schema) {
        return (schema.contains("-") ? lookup.find(UUID.fromString(schema)) : lookup.find(Integer.parseInt(schema)))
                .map(Optional::isPresent);
    }
}
