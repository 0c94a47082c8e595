package io.millrace.http.diagnostics;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.logging.RecentLog;
import io.millrace.common.text.Redaction;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HealthCheck;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.ClusterStream;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one broker's files for a debug bundle. It needs neither the controller nor a disk, so it works without a
 * quorum. A file that cannot be collected does not hold up the others. Thread-safe because its only mutable state is a
 * semaphore.
 */
public final class DiagnosticsResource {
    private static final Logger log = LoggerFactory.getLogger(DiagnosticsResource.class);
    private static final String HANDLER = "diagnostics";
    private static final long DEFAULT_TIMEOUT_MS = 20_000;
    private static final long MAX_TIMEOUT_MS = 600_000;
    private static final int MAX_COLLECTIONS = 2;

    /**
     * The views of this broker that the files are made from. Each is called on the request's event loop.
     *
     * @param status the cluster as this broker sees it
     */
    public record Sources(
            ClusterView cluster,
            ConfigService configs,
            Supplier<Future<String>> metrics,
            Supplier<ClusterStream.ClusterState> status,
            Supplier<List<HealthCheck>> health,
            Supplier<Map<Long, Long>> lowBytesByDiskSize,
            String version) {}

    public record DiagnosticFiles(
            int broker,
            Map<String, String> files,
            @Doc("Why each of the other files is missing") Map<String, String> missing,

            @Doc("The free space that a bundle must leave on each disk of the broker, by the disk's size in bytes")
            Map<String, Long> reservedBytes) {}

    private final Sources sources;
    private final ForwardedRequests forwarded;
    private final Semaphore collections = new Semaphore(MAX_COLLECTIONS);

    /** The shared workers may all be stuck, which is when a thread dump is needed most. */
    private final WorkerExecutor worker;

    public DiagnosticsResource(Vertx vertx, Sources sources, ForwardedRequests forwarded) {
        this.sources = sources;
        this.forwarded = forwarded;
        this.worker = vertx.createSharedWorkerExecutor("millrace-diagnostics", 1);
    }

    public void addTo(RouteTable.Builder routes) {
        forwarded.register(HANDLER, this::collect);
        routes.get(
                        "/admin/brokers/{broker}/diagnostics",
                        onCluster(ALTER),
                        "Returns a broker's recent log, configs, metrics and thread dump without credentials or records, each compressed with gzip and encoded in Base64")
                .query(Param.number("timeout_ms", "How long to wait for the broker"))
                .returns(DiagnosticFiles.class)
                .handleRaw(this::forward);
    }

    private static long timeoutMs(ApiRequest request) {
        return request.queryNumber("timeout_ms", DEFAULT_TIMEOUT_MS, 1_000, MAX_TIMEOUT_MS);
    }

    private Future<ApiReply> forward(ApiRequest request) {
        int broker = request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND);
        if (broker != forwarded.nodeId() && !sources.cluster().image().brokers().containsKey(broker)) {
            throw new RequestRejectedException(
                    ProblemCode.BROKER_NOT_FOUND, "Broker " + broker + " is not registered in the cluster.");
        }
        return forwarded.onNode(broker, HANDLER, request, timeoutMs(request));
    }

    private Future<ApiReply> collect(ApiRequest request) {
        long fileTimeoutMs = timeoutMs(request) * 3 / 4; // The rest is for the response.
        if (!collections.tryAcquire()) {
            throw new RequestRejectedException(
                    ProblemCode.THROTTLED,
                    "Broker " + forwarded.nodeId()
                            + " is still collecting diagnostics for other requests. Retry shortly.");
        }
        Map<String, Future<String>> files = new LinkedHashMap<>();
        files.put("threads.txt", compressed(JvmReport::threads));
        files.put("log.txt", compressed(() -> redaction().apply(RecentLog.OF_PROCESS.text())));
        files.put("configs.txt", compressed(() -> ConfigReport.describe(configs(), redaction())));
        files.put("jvm.txt", compressed(() -> JvmReport.describe(sources.version())));
        files.put(
                "status.json",
                Future.succeededFuture()
                        .map(start -> status())
                        .compose(status -> compressed(() -> redaction().apply(status.encodePrettily()))));
        files.put(
                "partitions.txt",
                compressed(() -> PartitionReport.describe(sources.cluster().image())));
        files.put("metrics.txt", sources.metrics().get().compose(text -> compressed(() -> Redaction.ofUrls(text))));
        return Future.join(List.copyOf(files.values()))
                .timeout(fileTimeoutMs, TimeUnit.MILLISECONDS)
                .transform(done -> {
                    collections.release();
                    return Future.succeededFuture(reply(files, fileTimeoutMs));
                });
    }

    private ApiReply reply(Map<String, Future<String>> files, long timeoutMs) {
        Map<String, String> collected = new LinkedHashMap<>();
        Map<String, String> missing = new LinkedHashMap<>();
        files.forEach((name, file) -> {
            if (file.succeeded()) {
                collected.put(name, file.result());
            } else if (file.failed()) {
                log.warn("Failed to collect {} for a debug bundle", name, file.cause());
                missing.put(name, "failed with " + file.cause().getClass().getName());
            } else {
                missing.put(name, "was not ready within " + timeoutMs + " ms");
            }
        });
        Map<String, Long> reservedBytes = new HashMap<>();
        sources.lowBytesByDiskSize().get().forEach((size, bytes) -> reservedBytes.put(size.toString(), bytes));
        return ApiReply.ok(new DiagnosticFiles(forwarded.nodeId(), collected, missing, reservedBytes));
    }

    private JsonObject status() {
        record Check(String name, boolean healthy, String detail) {}
        record Status(@JsonUnwrapped ClusterStream.ClusterState state, List<Check> health) {}
        List<Check> checks = sources.health().get().stream()
                .map(check -> new Check(check.name(), check.healthy(), check.detail()))
                .toList();
        return ApiJson.convert(new Status(sources.status().get(), checks), JsonObject.class);
    }

    private List<ConfigValue> configs() {
        return Problems.valueOf(sources.configs().describeBroker(forwarded.nodeId()));
    }

    private Redaction redaction() {
        Map<String, String> properties = new HashMap<>();
        System.getProperties()
                .stringPropertyNames()
                .forEach(name -> properties.put(name, System.getProperty(name, "")));
        return ConfigReport.redaction(
                configs(), sources.cluster().image().mirrors().links().values(), List.of(System.getenv(), properties));
    }

    /** Returns a file compressed with gzip and encoded in Base64, which keeps the metrics of a large broker small. */
    private Future<String> compressed(Callable<String> text) {
        return worker.executeBlocking(() -> gzip(text.call()), false);
    }

    private static String gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
