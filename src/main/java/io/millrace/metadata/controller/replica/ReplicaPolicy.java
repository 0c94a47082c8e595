package io.millrace.metadata.controller.replica;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import java.util.Map;

/** The settings that govern the elections of one topic. Immutable. */
public record ReplicaPolicy(int minInsyncReplicas, boolean uncleanElections) {
    private static final String UNCLEAN_KEY = "unclean.leader.election.enable";

    /** Resolves the policy of topics without overrides. This is costly, so call it once per decision. */
    public static ReplicaPolicy defaults(BrokerConfig startup, ClusterImage image) {
        TopicConfig config = TopicConfig.of(EffectiveConfigs.ofBroker(startup, image), Map.of());
        return new ReplicaPolicy(config.minInsyncReplicas(), config.uncleanLeaderElectionEnable());
    }

    /** Applies a topic's overrides to these defaults. No config lets an election discard coordinator state. */
    public ReplicaPolicy of(TopicRegistration topic) {
        Map<String, String> overrides = topic.overrides();
        if (overrides.isEmpty() && !uncleanElections) {
            return this;
        }
        boolean unclean = overrides.containsKey(UNCLEAN_KEY)
                ? Boolean.parseBoolean(overrides.get(UNCLEAN_KEY).trim())
                : uncleanElections;
        return new ReplicaPolicy(
                MinInsyncReplicas.of(topic, minInsyncReplicas),
                unclean
                        && InternalTopicDefinition.of(topic.name())
                                .filter(InternalTopicDefinition::holdsState)
                                .isEmpty());
    }
}
