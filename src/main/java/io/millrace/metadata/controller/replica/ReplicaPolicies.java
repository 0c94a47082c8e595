package io.millrace.metadata.controller.replica;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Caches {@link ReplicaPolicy#defaults} for frequent decisions. Thread-safe because it publishes one immutable value. */
public final class ReplicaPolicies {
    private final BrokerConfig startup;
    private volatile @Nullable Resolved last;

    private record Resolved(Map<Integer, Map<String, String>> brokerConfigs, ReplicaPolicy defaults) {}

    public ReplicaPolicies(BrokerConfig startup) {
        this.startup = startup;
    }

    /** Returns the policy of topics without overrides. */
    public ReplicaPolicy defaults(ClusterImage image) {
        Resolved resolved = last;
        Map<Integer, Map<String, String>> configs = image.dynamicConfigs().brokers();
        if (resolved == null || !resolved.brokerConfigs().equals(configs)) {
            resolved = new Resolved(configs, ReplicaPolicy.defaults(startup, image));
            last = resolved;
        }
        return resolved.defaults();
    }

    public ReplicaPolicy of(ClusterImage image, TopicRegistration topic) {
        return defaults(image).of(topic);
    }
}
