package io.millrace.feature.iceberg.http;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.runtime.Tables;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Serves table files over the S3 protocol (GET, HEAD and ranges) to clients with a key for the table. Any broker
 * accepts requests. Data files come from the broker that has them, and metadata files from the table's coordinator.
 */
public final class FileResource {
    private static final String PATH = "/iceberg/files/{topic}/{table}/{folder}/{file}";
    private static final BrokerCall<MetadataFile, Buffer> METADATA =
            BrokerCall.of("iceberg-metadata", MetadataFile.class, Buffer.class).inPath("topic", "table", "file");
    private static final long TIMEOUT_MS = 10_000;
    /** A parameter in which some clients repeat the operation name. It is ignored. */
    private static final Param OPERATION = Param.text("x-id", "Operation name, sent by S3 clients");

    private record MetadataFile(String topic, String table, String file) {}

    private final Tables tables;
    private final DataFiles files;
    private final HttpMemory memory;
    private final TableKeys keys;
    private final TableSchemaAccess schemas;
    private final ForwardedRequests forwarded;

    public FileResource(
            Tables tables,
            DataFiles files,
            ForwardedRequests forwarded,
            HttpMemory memory,
            TableKeys keys,
            TableSchemaAccess schemas) {
        this.schemas = schemas;
        this.tables = tables;
        this.files = files;
        this.memory = memory;
        this.keys = keys;
        this.forwarded = forwarded;
        forwarded.register(METADATA, this::localMetadata);
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .get(
                        PATH,
                        RequiredPermissions.CHECKED_BY_RESOURCE,
                        "Returns a table file or a byte range of it, like S3 GetObject")
                .query(OPERATION)
                .produces("application/octet-stream")
                .returns(String.class)
                .status(206)
                .returns(String.class)
                .stream(this::serve);
        routes
                .head(
                        PATH,
                        RequiredPermissions.CHECKED_BY_RESOURCE,
                        "Returns the size of a table file, like S3 HeadObject")
                .query(OPERATION)
                .returnsEmpty(200)
                .returnsEmpty(206)
                .stream(this::serve);
    }

    private void serve(RoutingContext context) {
        HttpServerRequest request = context.request();
        request.pause();
        keys.authenticate(request, context.pathParam("topic"), context.pathParam("table"))
                .compose(access -> source(context, access))
                .compose(source -> new TableFileResponse(request, memory, source).send())
                .onFailure(failure -> FileErrors.respond(request, failure));
    }

    private Future<FileSource> source(RoutingContext context, TableKeys.Access access) {
        String table = context.pathParam("table");
        String file = context.pathParam("file");
        return switch (context.pathParam("folder")) {
            case "data" -> Future.succeededFuture((position, maxBytes) -> files.read(table, file, position, maxBytes));
            case "metadata" -> metadata(new MetadataFile(access.topic(), table, file), access.holder());
            default -> Future.failedFuture(notFound(file));
        };
    }

    private Future<FileSource> metadata(MetadataFile file, CallerPermissions holder) {
        int coordinator = tables.leader(file.topic())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.NO_COORDINATOR, "The table coordinator is not available. Retry shortly."));
        return forwarded
                .call(coordinator, METADATA, file, holder, TIMEOUT_MS)
                .map(bytes -> FileSource.of(ByteBuffer.wrap(bytes.getBytes())));
    }

    private static RequestRejectedException notFound(String file) {
        return new RequestRejectedException(
                ProblemCode.TABLE_NOT_FOUND, "File " + file + " does not exist or has been deleted. Reload the table.");
    }

    private Future<Buffer> localMetadata(MetadataFile file, CallerPermissions caller) {
        return tables.metadata(file.topic(), file.table(), file.file(), table -> schemas.require(caller, table))
                .map(outcome -> {
                    if (outcome instanceof Outcome.Refused<Optional<ByteBuffer>> refused) {
                        throw new RequestRejectedException(
                                ProblemCode.NO_COORDINATOR, refused.error().message());
                    }
                    ByteBuffer bytes = outcome.orElseThrow().orElseThrow(() -> notFound(file.file()));
                    byte[] copy = new byte[bytes.remaining()];
                    bytes.duplicate().get(copy);
                    return Buffer.buffer(copy);
                });
    }
}
