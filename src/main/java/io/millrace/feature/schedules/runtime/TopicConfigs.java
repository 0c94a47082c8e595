package io.millrace.feature.schedules.runtime;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches effective configs, which are too expensive to resolve for each batch. Thread-safe. */
final class TopicConfigs {
    private final BrokerConfig startup;
    private volatile Cache cache;

    private record Cache(long imageVersion, BrokerConfig broker, Map<TopicId, TopicConfig> configs) {}

    TopicConfigs(BrokerConfig startup) {
        this.startup = startup;
        this.cache = new Cache(-1, startup, Map.of());
    }

    TopicConfig of(ClusterImage image, TopicRegistration topic) {
        Cache current = cacheOf(image);
        return current.configs().computeIfAbsent(topic.id(), id -> EffectiveConfigs.ofTopic(current.broker(), topic));
    }

    BrokerConfig ofBroker(ClusterImage image) {
        return cacheOf(image).broker();
    }

    private Cache cacheOf(ClusterImage image) {
        Cache current = cache;
        if (current.imageVersion() != image.version()) {
            current = new Cache(image.version(), EffectiveConfigs.ofBroker(startup, image), new ConcurrentHashMap<>());
            cache = current;
        }
        return current;
    }
}
