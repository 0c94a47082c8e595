package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Gauge;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;

/** Client instances that each push a hundred metrics (KIP-714). The broker exports some of them, and returns no error to the others. */
final class ClientMetrics implements Crowd {
    private static final ConfigResource SUBSCRIPTION = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "crowd");
    private static final int METRICS = 100;

    private final int clients;

    ClientMetrics(int clients) {
        this.clients = clients;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            var metrics = new AlterConfigOp(new ConfigEntry("metrics", "crowd."), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(SUBSCRIPTION, List.of(metrics)))
                    .all()
                    .get();
        }
        verify(cluster);
        byte[] payload = payload();
        CrowdClient.forEach(cluster, clients, (client, index) -> {
            GetTelemetrySubscriptionsResponseData subscription = subscription(client);
            var push = new PushTelemetryRequestData()
                    .setClientInstanceId(subscription.clientInstanceId())
                    .setSubscriptionId(subscription.subscriptionId())
                    .setMetrics(ByteBuffer.wrap(payload));
            assertThat(client.call(1, 0, push, PushTelemetryResponseData.class).errorCode())
                    .isZero();
        });
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            long exported = sockets.metric("kafka_client_crowd_metric_0");
            assertThat(exported).isBetween(100L, 1_000L);
            return String.format(
                    Locale.ROOT,
                    "%,d clients pushed %d metrics each; those of %,d are exported",
                    clients,
                    METRICS,
                    exported);
        }
    }

    private static GetTelemetrySubscriptionsResponseData subscription(CrowdClient client) {
        return client.call(
                1, 0, new GetTelemetrySubscriptionsRequestData(), GetTelemetrySubscriptionsResponseData.class);
    }

    private static byte[] payload() {
        ScopeMetrics.Builder scope = ScopeMetrics.newBuilder();
        for (int index = 0; index < METRICS; index++) {
            scope.addMetrics(Metric.newBuilder()
                    .setName("crowd.metric." + index)
                    .setGauge(Gauge.newBuilder()
                            .addDataPoints(NumberDataPoint.newBuilder().setAsInt(1))));
        }
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(scope))
                .build()
                .toByteArray();
    }

    @Override
    public void verify(CrowdCluster cluster) {
        try (CrowdClient client = new CrowdClient(cluster)) {
            Await.until(
                    "the subscription applies",
                    () -> subscription(client).requestedMetrics().contains("crowd."));
        }
    }
}
