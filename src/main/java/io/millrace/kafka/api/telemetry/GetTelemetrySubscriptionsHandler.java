package io.millrace.kafka.api.telemetry;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.MergedMetricsSubscription;
import io.vertx.core.Future;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * GetTelemetrySubscriptions (key 71), version 0 (KIP-714): returns the metrics that a client should push, matched by
 * its name, address and software. None if no subscription matches.
 */
final class GetTelemetrySubscriptionsHandler
        implements ApiHandler<GetTelemetrySubscriptionsRequestData, GetTelemetrySubscriptionsResponseData> {
    static final int MAX_BYTES = 1 << 20;
    private static final List<Byte> COMPRESSION_TYPES = List.of(
            CompressionType.ZSTD.id, CompressionType.LZ4.id, CompressionType.GZIP.id, CompressionType.SNAPPY.id);

    private final ClusterView cluster;
    private final RandomGenerator random;

    GetTelemetrySubscriptionsHandler(ClusterView cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
    }

    @Override
    public Future<GetTelemetrySubscriptionsResponseData> handle(
            RequestContext context, GetTelemetrySubscriptionsRequestData request) {
        boolean isNew = request.clientInstanceId().equals(Uuid.ZERO_UUID);
        Uuid instance = isNew ? new Uuid(random.nextLong(), random.nextLong()) : request.clientInstanceId();
        MergedMetricsSubscription wanted = TelemetryApis.subscription(cluster, context, instance);
        return Future.succeededFuture(new GetTelemetrySubscriptionsResponseData()
                .setClientInstanceId(instance)
                .setSubscriptionId(wanted.id())
                .setRequestedMetrics(wanted.names())
                .setAcceptedCompressionTypes(COMPRESSION_TYPES)
                .setPushIntervalMs(wanted.intervalMs())
                .setTelemetryMaxBytes(MAX_BYTES)
                .setDeltaTemporality(false));
    }
}
