package io.millrace.metadata.controller;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ClusterConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.EffectiveConfigs;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import java.util.List;
import java.util.Map;

/**
 * The cluster's own default for {@code default.replication.factor}, which applies unless that key is configured. It is
 * recorded when a cluster bootstraps or is resized, so neither an upgrade nor an outage changes it. Stateless.
 */
public final class DefaultReplication {
    public static final String KEY = "default.replication.factor";
    public static final int REPLICATED = 3;

    private DefaultReplication() {}

    /** Returns the default of a new cluster, if it has at least three brokers. */
    public static List<MetadataChange> atBootstrap(ClusterConfig cluster) {
        return cluster.bootstrapSize() < REPLICATED ? List.of() : List.of(set(REPLICATED));
    }

    public static MetadataChange set(int replicationFactor) {
        return new BrokerConfigChanged(
                ClusterImage.RECORDED_DEFAULTS, Map.of(KEY, Integer.toString(replicationFactor)));
    }

    /** Returns the replication factor of a topic that is created without one. */
    public static int of(BrokerConfig startup, ClusterImage image) {
        BrokerConfig config = EffectiveConfigs.ofBroker(startup, image);
        int brokers = (int) image.brokers().values().stream()
                .filter(broker -> !broker.controllerOnly())
                .count();
        // Dedicated controllers count toward the size at bootstrap, but host no replicas.
        boolean capped =
                config.explicit(KEY).isEmpty() && brokers < image.brokers().size();
        return capped
                ? Math.max(1, Math.min(brokers, config.defaultReplicationFactor()))
                : config.defaultReplicationFactor();
    }
}
