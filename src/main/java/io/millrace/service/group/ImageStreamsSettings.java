package io.millrace.service.group;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.EffectiveConfigs;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.config.BrokerConfig;
import io.millrace.config.GroupOverrides;
import io.millrace.config.StreamsConfig;
import io.millrace.coordinator.group.shared.StreamsRules;
import io.millrace.coordinator.group.shared.StreamsSettings;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;

/**
 * Settings of streams groups by the latest image. Thread-safe because it publishes immutable values through one volatile reference.
 */
public final class ImageStreamsSettings implements StreamsSettings, ImageListener {
    private final BrokerConfig startup;
    private volatile Settings settings;

    private record Settings(StreamsRules byDefault, Map<String, StreamsRules> own) {}

    /**
     * Knows no group yet.
     *
     * @param startup what this node was started with
     */
    public ImageStreamsSettings(BrokerConfig startup) {
        this.startup = startup;
        this.settings = new Settings(rules(startup, Map.of()), Map.of());
    }

    @Override
    public Future<Void> onImage(ClusterImage previous, ClusterImage current) {
        if (!previous.dynamicConfigs().equals(current.dynamicConfigs())) {
            BrokerConfig broker = EffectiveConfigs.ofBroker(startup, current);
            Map<String, StreamsRules> own = new HashMap<>();
            current.dynamicConfigs()
                    .groups()
                    .forEach((groupId, overrides) -> own.put(groupId, rules(broker, overrides)));
            settings = new Settings(rules(broker, Map.of()), Map.copyOf(own));
        }
        return Future.succeededFuture();
    }

    private static StreamsRules rules(BrokerConfig broker, Map<String, String> overrides) {
        StreamsConfig config = GroupOverrides.of(broker, overrides).streams();
        return new StreamsRules(
                config.sessionTimeoutMs(),
                config.heartbeatIntervalMs(),
                config.assignmentIntervalMs(),
                config.standbyReplicas(),
                config.initialDelayMs(),
                config.initialQuietMs(),
                config.rejoinDelayMs(),
                config.rackTags(),
                config.taskOffsetIntervalMs(),
                config.acceptableRecoveryLag());
    }

    @Override
    public StreamsRules of(String groupId) {
        Settings current = settings;
        return current.own().getOrDefault(groupId, current.byDefault());
    }
}
