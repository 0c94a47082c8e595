package io.millrace.metadata.controller;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.EffectiveConfigs;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster's own defaults for {@code default.replication.factor} and {@code min.insync.replicas}, each of which applies unless
 * its key is configured. They are recorded when a cluster bootstraps or is resized, so neither an upgrade nor an outage changes
 * them. Stateless.
 */
public final class DefaultReplication {
    public static final String KEY = "default.replication.factor";
    public static final int REPLICATED = 3;

    static final String MIN_ISR_KEY = "min.insync.replicas";

    /** With less, the leader alone could acknowledge a record, which the loss of its disk would take. */
    static final int MIN_ISR = 2;

    private DefaultReplication() {}

    /** Returns the defaults of a new cluster, if it has at least three brokers. */
    public static List<MetadataChange> atBootstrap(BrokerConfig config) {
        if (config.cluster().bootstrapSize() < REPLICATED) {
            return List.of();
        }
        // Topics with two replicas would reject writes whenever a broker restarts.
        boolean pairs = config.defaultReplicationFactor() == MIN_ISR;
        return List.of(set(Map.of(), REPLICATED, !pairs));
    }

    /** Returns the change to the recorded defaults. It never lowers the minimum ISR. */
    public static MetadataChange set(Map<String, String> before, int replicationFactor, boolean raisesMinIsr) {
        Map<String, String> defaults = new HashMap<>(before);
        defaults.put(KEY, Integer.toString(replicationFactor));
        if (raisesMinIsr) {
            defaults.put(MIN_ISR_KEY, Integer.toString(MIN_ISR));
        }
        return new BrokerConfigChanged(ClusterImage.RECORDED_DEFAULTS, defaults);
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
