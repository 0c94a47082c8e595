package io.millrace.coordinator.group.service;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.StreamsConfig;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.common.StreamsSettings;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.EffectiveGroupConfigs;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;

/** The streams group configs of the latest metadata image. Thread-safe. */
public final class ImageStreamsSettings implements StreamsSettings, ImageListener {
    private final EffectiveGroupConfigs<StreamsGroupConfig> settings;

    /**
     * Starts without any group configs.
     *
     * @param startup this broker's static config
     */
    public ImageStreamsSettings(BrokerConfig startup) {
        this.settings = new EffectiveGroupConfigs<>(startup, ImageStreamsSettings::toConfig);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        return settings.onImage(delta);
    }

    private static StreamsGroupConfig toConfig(GroupOverrides overrides) {
        StreamsConfig config = overrides.streams();
        return new StreamsGroupConfig(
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
    public StreamsGroupConfig of(String groupId) {
        return settings.of(groupId);
    }
}
