package io.millrace.metadata.config;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.TopicRegistration;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a topic's effective {@code min.insync.replicas} cheaply, for callers that repeatedly need it for every
 * partition. Resolving the full topic config each time would block an event loop for seconds. Thread-safe because it
 * publishes one immutable value.
 */
public final class MinInsyncReplicas implements ToIntFunction<TopicRegistration> {
    private static final String KEY = "min.insync.replicas";

    private final BrokerConfig startup;
    private final ClusterView cluster;
    private volatile @Nullable Default cachedDefault;

    /** The default for topics without an override, and the dynamic configs that it was resolved from. */
    private record Default(DynamicConfigs configs, int replicas) {}

    public MinInsyncReplicas(BrokerConfig startup, ClusterView cluster) {
        this.startup = startup;
        this.cluster = cluster;
    }

    @Override
    public int applyAsInt(TopicRegistration topic) {
        return of(topic, brokerDefault());
    }

    public static int of(TopicRegistration topic, int brokerDefault) {
        String own = topic.overrides().get(KEY);
        return own == null ? brokerDefault : Integer.parseInt(own.trim()); // Validated when it was set.
    }

    /** Returns the value for topics that do not override it. */
    public int brokerDefault() {
        ClusterImage image = cluster.image();
        Default last = cachedDefault;
        if (last == null || !last.configs().equals(image.dynamicConfigs())) {
            TopicConfig plain = TopicConfig.of(EffectiveConfigs.ofBroker(startup, image), Map.of());
            last = new Default(image.dynamicConfigs(), plain.minInsyncReplicas());
            cachedDefault = last;
        }
        return last.replicas();
    }
}
