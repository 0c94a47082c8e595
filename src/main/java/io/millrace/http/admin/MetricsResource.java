package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.function.UnaryOperator;

/** Serves Prometheus metrics, which are collected on a worker thread. Thread-safe because it is immutable. */
public final class MetricsResource {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    private final Vertx vertx;
    private final Future<UnaryOperator<String>> scraper;

    /**
     * Creates the resource.
     *
     * @param scraper completes when there are metrics, with a function that renders them in the given media type
     */
    public MetricsResource(Vertx vertx, Future<UnaryOperator<String>> scraper) {
        this.vertx = vertx;
        this.scraper = scraper;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/metrics", onCluster(DESCRIBE), "Returns this broker's metrics in Prometheus format")
                .produces(TEXT)
                .returns(String.class)
                .produces(OPEN_METRICS)
                .returns(String.class)
                .handleRaw(this::scrape);
    }

    private Future<ApiReply> scrape(ApiRequest request) {
        boolean openMetrics = request.header("accept").contains("application/openmetrics-text");
        String format = openMetrics ? OPEN_METRICS : TEXT;
        return scraper.compose(scrape ->
                vertx.executeBlocking(() -> ApiReply.of(200, format, Buffer.buffer(scrape.apply(format))), false));
    }

    /** Returns the current metrics in Prometheus's text format. */
    public Future<String> text() {
        return scraper.compose(scrape -> vertx.executeBlocking(() -> scrape.apply(TEXT), false));
    }
}
