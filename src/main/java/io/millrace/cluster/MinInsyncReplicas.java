package io.millrace.cluster;

import io.millrace.config.BrokerConfig;
import io.millrace.config.TopicConfig;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The {@code min.insync.replicas} in force for a topic, for those who ask it of every partition again and again: to work out all settings of
 * a topic each time would keep an event loop busy for seconds. Thread-safe because it publishes one immutable value.
 */
public final class MinInsyncReplicas implements ToIntFunction<TopicRegistration> {
    private static final String KEY = "min.insync.replicas";

    private final BrokerConfig startup;
    private final ClusterView cluster;
    private volatile @Nullable Default known;

    /** What topics have that do not set it, under some settings of the nodes. */
    private record Default(DynamicConfigs under, int replicas) {}

    public MinInsyncReplicas(BrokerConfig startup, ClusterView cluster) {
        this.startup = startup;
        this.cluster = cluster;
    }

    @Override
    public int applyAsInt(TopicRegistration topic) {
        String own = topic.overrides().get(KEY);
        return own == null ? ofNode() : Integer.parseInt(own.trim()); // Checked when it was set.
    }

    private int ofNode() {
        ClusterImage image = cluster.image();
        Default last = known;
        if (last == null || !last.under().equals(image.dynamicConfigs())) {
            TopicConfig plain = TopicConfig.of(EffectiveConfigs.ofBroker(startup, image), Map.of());
            last = new Default(image.dynamicConfigs(), plain.minInsyncReplicas());
            known = last;
        }
        return last.replicas();
    }
}
