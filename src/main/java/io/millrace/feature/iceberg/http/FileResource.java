package io.millrace.feature.iceberg.http;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.runtime.Tables;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Serves table files over the S3 protocol (GET, HEAD and ranges) to clients with a key for the table. Any broker
 * accepts requests. Data files come from the broker that has them, and metadata files from the table's coordinator.
 */
public final class FileResource {
    private static final String PATH = "/iceberg/files/{topic}/{table}/{folder}/{file}";
    private static final String METADATA = "iceberg-metadata";
    private static final long TIMEOUT_MS = 10_000;
    /** A parameter in which some clients repeat the operation name. It is ignored. */
    private static final Param OPERATION = Param.text("x-id", "Operation name, sent by S3 clients");

    private final Tables tables;
    private final DataFiles files;
    private final HttpMemory memory;
    private final TableKeys keys;
    private final TableSchemaAccess schemas;
    private final ApiHandler metadata;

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
        this.metadata = forwarded.byOwner(METADATA, this::coordinator, TIMEOUT_MS, this::localMetadata);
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
                .compose(holder -> source(context, holder))
                .compose(source -> new TableFileResponse(request, memory, source).send())
                .onFailure(failure -> FileErrors.respond(request, failure));
    }

    private Future<FileSource> source(RoutingContext context, CallerPermissions holder) {
        String table = context.pathParam("table");
        String file = context.pathParam("file");
        return switch (context.pathParam("folder")) {
            case "data" -> Future.succeededFuture((position, maxBytes) -> files.read(table, file, position, maxBytes));
            case "metadata" ->
                metadata.handle(new ApiRequest(
                                        HttpMethod.GET,
                                        context.request().path(),
                                        context.pathParams(),
                                        Map.of(),
                                        callerHeaders(holder),
                                        Buffer.buffer())
                                .withCaller(holder))
                        .map(FileResource::toFileSource);
            default -> Future.failedFuture(notFound(file));
        };
    }

    /** Returns the headers that identify the caller to the coordinator, which may be another broker. */
    private static Map<String, String> callerHeaders(CallerPermissions holder) {
        Map<String, String> headers = new HashMap<>();
        CallerHeaders.write(holder.caller(), headers);
        return headers;
    }

    private static FileSource toFileSource(ApiReply reply) {
        if (reply.status() == ProblemCode.NOT_ALLOWED.status()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_ALLOWED, "The access key does not cover the table's schemas. Reload the table.");
        }
        if (reply.status() != 200) {
            throw reply.status() == ProblemCode.TABLE_NOT_FOUND.status()
                    ? notFound("")
                    : new RequestRejectedException(
                            ProblemCode.NO_COORDINATOR, reply.body().toString());
        }
        return FileSource.of(ByteBuffer.wrap(reply.body().getBytes()));
    }

    private static RequestRejectedException notFound(String file) {
        return new RequestRejectedException(
                ProblemCode.TABLE_NOT_FOUND, "File " + file + " does not exist or has been deleted. Reload the table.");
    }

    private Future<Integer> coordinator(ApiRequest request) {
        return tables.leader(request.pathParameter("topic"))
                .map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(new RequestRejectedException(
                        ProblemCode.NO_COORDINATOR, "The table coordinator is not available. Retry shortly.")));
    }

    private Future<ApiReply> localMetadata(ApiRequest request) {
        return tables.metadata(
                        request.pathParameter("topic"),
                        request.pathParameter("table"),
                        request.pathParameter("file"),
                        table -> schemas.require(request.permissions(), table))
                .map(outcome -> {
                    if (outcome instanceof Outcome.Refused<Optional<ByteBuffer>> refused) {
                        throw new RequestRejectedException(
                                ProblemCode.NO_COORDINATOR, refused.error().message());
                    }
                    ByteBuffer bytes = outcome.orElseThrow().orElseThrow(() -> notFound(request.pathParameter("file")));
                    byte[] copy = new byte[bytes.remaining()];
                    bytes.duplicate().get(copy);
                    return ApiReply.of(200, "application/octet-stream", Buffer.buffer(copy));
                });
    }
}
