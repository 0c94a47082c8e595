package io.millrace.server;

import io.millrace.common.config.IgnoredKafkaConfigs;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when an ignored Kafka config is set dynamically for this broker. Kafka's protocol cannot return one to
 * the client. Immutable.
 */
record IgnoredConfigListener(int nodeId) implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(IgnoredConfigListener.class);

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        if (delta.brokerConfigsChanged()) {
            warn(delta, ClusterImage.CLUSTER_DEFAULT, "all brokers");
            warn(delta, nodeId, "broker " + nodeId);
        }
        return Future.succeededFuture();
    }

    private static void warn(MetadataDelta delta, int owner, String scope) {
        Map<String, String> before = delta.previous().dynamicConfigs().brokers().getOrDefault(owner, Map.of());
        List<String> changed =
                delta.current().dynamicConfigs().brokers().getOrDefault(owner, Map.of()).entrySet().stream()
                        .filter(config -> !config.getValue().equals(before.get(config.getKey())))
                        .map(Map.Entry::getKey)
                        .toList();
        IgnoredKafkaConfigs.warning(changed)
                .ifPresent(warning -> log.warn("{}. They are set dynamically for {}.", warning, scope));
    }
}
