package io.millrace.feature.schedules.runtime;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.EffectiveConfigs;
import io.millrace.metadata.TopicRegistration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches effective topic configs, which are too expensive to resolve for each batch. Thread-safe. */
final class TopicConfigs {
    private final BrokerConfig startup;
    private volatile Cache cache = new Cache(-1, Map.of());

    private record Cache(long imageVersion, Map<TopicId, TopicConfig> configs) {}

    TopicConfigs(BrokerConfig startup) {
        this.startup = startup;
    }

    TopicConfig of(ClusterImage image, TopicRegistration topic) {
        Cache current = cache;
        if (current.imageVersion() != image.version()) {
            current = new Cache(image.version(), new ConcurrentHashMap<>());
            cache = current;
        }
        return current.configs()
                .computeIfAbsent(
                        topic.id(), id -> EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(startup, image), topic));
    }
}
