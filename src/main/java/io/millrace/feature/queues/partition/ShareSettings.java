package io.millrace.feature.queues.partition;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.EffectiveGroupConfigs;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;

/** The effective share group configs according to the latest metadata image. Thread-safe. */
public final class ShareSettings implements ShareTimings, ImageListener {
    private final EffectiveGroupConfigs<ShareConfig> settings;

    /**
     * Creates an instance without any group overrides.
     *
     * @param startup the broker's static config
     */
    public ShareSettings(BrokerConfig startup) {
        this.settings = new EffectiveGroupConfigs<>(startup, GroupOverrides::share);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        return settings.onImage(delta);
    }

    /** Returns the group's effective config. */
    public ShareConfig of(String groupId) {
        return settings.of(groupId);
    }

    @Override
    public int sessionTimeoutMs(String groupId) {
        return of(groupId).sessionTimeoutMs();
    }

    @Override
    public int heartbeatIntervalMs(String groupId) {
        return of(groupId).heartbeatIntervalMs();
    }

    @Override
    public int assignmentIntervalMs(String groupId) {
        return of(groupId).assignmentIntervalMs();
    }
}
