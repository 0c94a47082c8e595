package io.millrace.kafka.api.telemetry;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.monitoring.clients.MergedMetricsSubscription;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PushTelemetry (key 72), version 0 (KIP-714): stores a client's metrics, replacing its previous ones. Differs from
 * Kafka: a client that pushes too often is not rejected, because it still occupies only one entry.
 */
final class PushTelemetryHandler implements ApiHandler<PushTelemetryRequestData, PushTelemetryResponseData> {
    private static final Logger log = LoggerFactory.getLogger(PushTelemetryHandler.class);

    private final ClusterView cluster;
    private final ClientMetricsStore metrics;
    private final AtomicBoolean warned = new AtomicBoolean();

    PushTelemetryHandler(ClusterView cluster, ClientMetricsStore metrics) {
        this.cluster = cluster;
        this.metrics = metrics;
    }

    @Override
    public Future<PushTelemetryResponseData> handle(RequestContext context, PushTelemetryRequestData request) {
        Uuid id = request.clientInstanceId();
        if (id.equals(Uuid.ZERO_UUID)) {
            return respond(Errors.INVALID_REQUEST);
        }
        MergedMetricsSubscription wanted = TelemetryApis.subscription(cluster, context, id);
        if (request.subscriptionId() != wanted.id()) {
            return respond(Errors.UNKNOWN_SUBSCRIPTION_ID);
        }
        if (request.metrics().remaining() > GetTelemetrySubscriptionsHandler.MAX_BYTES) {
            return respond(Errors.TELEMETRY_TOO_LARGE);
        }
        UUID instance = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        if (request.terminating() || wanted.names().isEmpty()) {
            metrics.remove(instance);
            return respond(Errors.NONE);
        }
        ByteBuffer sent = copy(request.metrics()); // The request's buffer is released when the response is sent.
        String clientId = context.clientId();
        String host = context.clientHost();
        return Vertx.currentContext()
                .executeBlocking(
                        () -> metrics.put(
                                instance,
                                clientId,
                                host,
                                OtlpMetricsDecoder.read(sent, request.compressionType()),
                                wanted.intervalMs()),
                        true) // One at a time per event loop, because decoding takes many times the request's size in
                // memory.
                .map(taken -> taken ? new PushTelemetryResponseData() : dropped(context))
                .recover(failure -> reject(context, failure));
    }

    /** No error is returned, because clients permanently stop sending metrics after one. */
    private PushTelemetryResponseData dropped(RequestContext context) {
        if (!warned.getAndSet(true)) {
            log.warn(
                    "{}: dropping client metrics: the broker stores metrics for at most 1,000 clients, in at most"
                            + " 1/32 of its heap. Narrow the client metrics subscriptions, or increase the heap. This"
                            + " message is logged only once.",
                    context.clientAddress());
        }
        return new PushTelemetryResponseData();
    }

    private static ByteBuffer copy(ByteBuffer sent) {
        return ByteBuffer.allocate(sent.remaining()).put(sent.duplicate()).flip();
    }

    private static Future<PushTelemetryResponseData> reject(RequestContext context, Throwable failure) {
        if (failure instanceof IOException || failure instanceof RuntimeException) {
            log.info("{}: failed to decode client metrics: {}", context.clientAddress(), failure.getMessage());
            return respond(Errors.INVALID_RECORD);
        }
        return Future.failedFuture(failure);
    }

    private static Future<PushTelemetryResponseData> respond(Errors error) {
        return Future.succeededFuture(new PushTelemetryResponseData().setErrorCode(error.code()));
    }
}
