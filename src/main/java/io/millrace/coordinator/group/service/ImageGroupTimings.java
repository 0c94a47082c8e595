package io.millrace.coordinator.group.service;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.EffectiveGroupConfigs;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.function.Function;

/** Supplies coordinators with the group timing configs of the latest metadata image. Thread-safe. */
public final class ImageGroupTimings implements ConsumerTimings, ImageListener {
    private final EffectiveGroupConfigs<GroupOverrides> timings;

    /**
     * Starts with the timings that apply before the first image.
     *
     * @param startup this broker's static config
     */
    public ImageGroupTimings(BrokerConfig startup) {
        this.timings = new EffectiveGroupConfigs<>(startup, Function.identity());
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        return timings.onImage(delta);
    }

    @Override
    public int sessionTimeoutMs(String groupId) {
        return timings.of(groupId).sessionTimeoutMs();
    }

    @Override
    public int heartbeatIntervalMs(String groupId) {
        return timings.of(groupId).heartbeatIntervalMs();
    }

    @Override
    public int assignmentIntervalMs(String groupId) {
        return timings.of(groupId).assignmentIntervalMs();
    }
}
