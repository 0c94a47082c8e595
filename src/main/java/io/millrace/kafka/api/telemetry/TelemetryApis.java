package io.millrace.kafka.api.telemetry;

import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.ClientLabel;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.monitoring.clients.MergedMetricsSubscription;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the client telemetry APIs. */
public final class TelemetryApis {
    private TelemetryApis() {}

    public static void addTo(
            ApiTable.Builder apis, ClusterView cluster, ClientMetricsStore figures, RandomGenerator random) {
        apis.add(
                        ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                        0,
                        0,
                        RequiredPermission.none(),
                        new GetTelemetrySubscriptionsHandler(cluster, random))
                .add(
                        ApiKeys.PUSH_TELEMETRY,
                        0,
                        0,
                        RequiredPermission.none(),
                        new PushTelemetryHandler(cluster, figures));
    }

    /** Returns the current subscription of the client that sent a request. */
    static MergedMetricsSubscription subscription(ClusterView cluster, RequestContext context, Uuid instance) {
        Map<String, Map<String, String>> subscriptions =
                cluster.image().dynamicConfigs().clientMetrics();
        String address = context.clientAddress();
        return MergedMetricsSubscription.of(
                subscriptions,
                Map.of(
                        ClientLabel.CLIENT_ID, context.clientId(),
                        ClientLabel.CLIENT_INSTANCE_ID, instance.toString(),
                        ClientLabel.CLIENT_SOFTWARE_NAME, context.software().name(),
                        ClientLabel.CLIENT_SOFTWARE_VERSION, context.software().version(),
                        ClientLabel.CLIENT_SOURCE_ADDRESS, context.clientHost(),
                        ClientLabel.CLIENT_SOURCE_PORT, address.substring(address.lastIndexOf(':') + 1)));
    }
}
