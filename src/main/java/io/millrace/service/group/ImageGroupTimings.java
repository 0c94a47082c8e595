package io.millrace.service.group;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.runtime.EffectiveGroupConfigs;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.config.BrokerConfig;
import io.millrace.config.GroupOverrides;
import io.millrace.coordinator.group.shared.ConsumerTimings;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * Timings of groups by the latest image, for their coordinators. Thread-safe.
 */
public final class ImageGroupTimings implements ConsumerTimings, ImageListener {
    private final EffectiveGroupConfigs<GroupOverrides> timings;

    /**
     * The timings that hold before the first image.
     *
     * @param startup what this node was started with
     */
    public ImageGroupTimings(BrokerConfig startup) {
        this.timings = new EffectiveGroupConfigs<>(startup, Function.identity());
    }

    @Override
    public Future<Void> onImage(ClusterImage previous, ClusterImage current) {
        return timings.onImage(previous, current);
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
