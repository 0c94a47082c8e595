package io.millrace.coordinator.group.service;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Keeps an offset after the default {@code offsets.retention.minutes} for as long as its topic retains records. Without it, a
 * group that returns would start at the end, and skip them. Thread-safe because it has no mutable state.
 */
public final class RetainedOffsets implements GroupSettings.Hold {
    /** Abandoned groups must also disappear from topics that keep their records forever. */
    private static final long MAX_EXTENSION_MS = Duration.ofDays(365).toMillis();

    private final BrokerConfig startup;
    private final Supplier<ClusterImage> images;
    private final HeapAccount memory;
    private final boolean isRetentionSet;

    /** @param memory that of the groups. Only the first half is used for this, so that abandoned groups cannot keep new ones out. */
    public RetainedOffsets(BrokerConfig startup, Supplier<ClusterImage> images, HeapAccount memory) {
        this.startup = startup;
        this.images = images;
        this.memory = memory;
        this.isRetentionSet = startup.explicit("offsets.retention.minutes").isPresent();
    }

    @Override
    public boolean keeps(String groupId, String topicName, boolean isRequested, long expiresMs, long nowMs) {
        ClusterImage image = images.get();
        TopicRegistration topic = image.topic(topicName)
                .flatMap(named -> image.topic(image.logIdOf(named)))
                .orElse(null);
        if (topic == null) {
            return false;
        }
        if (HoldSettings.groupsIn(topic.overrides().getOrDefault(HoldSettings.GROUPS_KEY, ""))
                .contains(groupId)) {
            return true;
        }
        if (isRetentionSet || isRequested || memory.usedBytes() > memory.limitBytes() / 2) {
            return false;
        }
        TopicConfig config = EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(startup, image), topic);
        long retentionMs = config.cleanupDelete() && config.retentionMs() >= 0 ? config.retentionMs() : Long.MAX_VALUE;
        return nowMs - expiresMs < Math.min(retentionMs, MAX_EXTENSION_MS);
    }
}
