package io.millrace.metadata.controller;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.config.EffectiveConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster's own defaults for {@code default.replication.factor} and {@code min.insync.replicas}, each of which applies unless
 * its key is configured. They are recorded when a cluster bootstraps, is resized or is restored, so neither an upgrade nor an outage changes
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
        return List.of(new BrokerConfigChanged(ClusterImage.RECORDED_DEFAULTS, derive(config, REPLICATED)));
    }

    /** Returns the defaults of a cluster that is restored to this many brokers: those of a new one, or the original's higher factor. */
    public static Map<String, String> atRestore(BrokerConfig startup, ClusterImage original, int brokers) {
        int factor = Math.min(brokers, Math.max(recordedFactor(original), brokers >= REPLICATED ? REPLICATED : 1));
        return factor == 1 ? Map.of() : derive(EffectiveConfigs.ofBroker(startup, original), factor);
    }

    /** Returns the defaults after a resize to this replication factor. It never lowers the minimum ISR. */
    static Map<String, String> atResize(BrokerConfig config, ClusterImage image, int replicationFactor) {
        Map<String, String> defaults = new HashMap<>(recorded(image));
        defaults.putAll(derive(config, replicationFactor));
        return defaults;
    }

    /** The minimum ISR is 2 if topics get three replicas. Those with two would reject writes whenever a broker restarts. */
    private static Map<String, String> derive(BrokerConfig config, int replicationFactor) {
        boolean pairs = config.explicit(KEY).isPresent() && config.defaultReplicationFactor() == MIN_ISR;
        String factor = Integer.toString(replicationFactor);
        return replicationFactor >= REPLICATED && !pairs
                ? Map.of(KEY, factor, MIN_ISR_KEY, Integer.toString(MIN_ISR))
                : Map.of(KEY, factor);
    }

    static Map<String, String> recorded(ClusterImage image) {
        return image.dynamicConfigs().brokers().getOrDefault(ClusterImage.RECORDED_DEFAULTS, Map.of());
    }

    static int recordedFactor(ClusterImage image) {
        return Integer.parseInt(recorded(image).getOrDefault(KEY, "1"));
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
