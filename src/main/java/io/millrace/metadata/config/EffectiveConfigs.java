package io.millrace.metadata.config;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves the effective configs for an image: the broker's static configs with the dynamic overrides on top. */
public final class EffectiveConfigs {
    private static final Set<String> INHERITED_BY_VIEWS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "max.message.bytes",
            "compression.type",
            "message.timestamp.type");

    private EffectiveConfigs() {}

    /**
     * Returns the effective config of a broker.
     *
     * @param startup the broker's static config
     */
    public static BrokerConfig ofBroker(BrokerConfig startup, ClusterImage image) {
        return startup.withDynamic(
                image.dynamicConfigs().brokers().getOrDefault(ClusterImage.RECORDED_DEFAULTS, Map.of()),
                image.dynamicConfigs().brokers().getOrDefault(ClusterImage.CLUSTER_DEFAULT, Map.of()),
                image.dynamicConfigs().brokers().getOrDefault(startup.nodeId(), Map.of()));
    }

    /** Returns the effective config of a topic on a broker whose effective config is {@code broker}. The required configs of an internal topic apply whatever the metadata contains. */
    public static TopicConfig ofTopic(BrokerConfig broker, TopicRegistration topic) {
        return TopicConfig.of(broker, InternalTopicDefinition.withRequiredConfigs(topic.name(), topic.overrides()));
    }

    /**
     * Returns the effective configs of a topic. A view reports how its topic stores and retains records, as defaults, so
     * that tools that copy configs skip them.
     */
    public static List<ConfigValue> describe(BrokerConfig broker, ClusterImage image, Map<String, String> overrides) {
        List<ConfigValue> own = TopicConfig.of(broker, overrides).describe();
        Optional<TopicRegistration> viewed = image.topic(overrides.getOrDefault(ViewRegistration.OF, ""));
        if (viewed.isEmpty()) {
            return own;
        }
        Map<String, ConfigValue> inherited = ofTopic(broker, viewed.get()).describe().stream()
                .filter(value -> INHERITED_BY_VIEWS.contains(value.key().name()))
                .collect(Collectors.toMap(
                        value -> value.key().name(),
                        value -> new ConfigValue(value.key(), value.value(), ConfigSource.DEFAULT, List.of())));
        return own.stream()
                .map(value -> inherited.getOrDefault(value.key().name(), value))
                .toList();
    }

    /** Returns the sorted names of the topics whose records a backup to remote storage lacks. */
    public static List<String> localOnlyTopics(BrokerConfig broker, Collection<TopicRegistration> topics) {
        return topics.stream()
                .filter(topic -> !InternalTopics.contains(topic.name()))
                .filter(topic -> {
                    TopicConfig config = ofTopic(broker, topic);
                    return !config.cleanupCompact() && !config.tier().enabled();
                })
                .map(TopicRegistration::name)
                .sorted()
                .toList();
    }
}
