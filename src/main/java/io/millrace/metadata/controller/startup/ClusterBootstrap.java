package io.millrace.metadata.controller.startup;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The settings that only a new cluster gets, and that no upgrade changes. Pure. */
public final class ClusterBootstrap {
    private ClusterBootstrap() {}

    /**
     * Adds the defaults for replication and the feature level to the registration that creates a new cluster.
     *
     * @param supportedLevels the highest feature level of each member, by node ID
     * @param newInstallation false if the broker has data that an earlier version may open again
     */
    public static <R> Decision<R> withSettings(
            BrokerConfig config,
            Map<Integer, Integer> supportedLevels,
            boolean newInstallation,
            Decision<R> registration) {
        if (!newInstallation || registration.changes().stream().noneMatch(ClusterIdSet.class::isInstance)) {
            return registration;
        }
        List<MetadataChange> changes = new ArrayList<>(registration.changes());
        changes.addAll(DefaultReplication.atBootstrap(config));
        changes.addAll(FeatureLevelDecisions.atBootstrap(supportedLevels));
        return new Decision<>(changes, registration.reply());
    }
}
