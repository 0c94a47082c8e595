package io.millrace.monitoring;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.Health;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Partitions without a leader that this broker can reach. Their end offsets are unknown, and so is any lag in them. Immutable. */
public final class UnavailablePartitions {
    public static final UnavailablePartitions NONE = new UnavailablePartitions(Map.of());

    private final Map<String, BitSet> byTopic;

    private UnavailablePartitions(Map<String, BitSet> byTopic) {
        this.byTopic = byTopic;
    }

    public static UnavailablePartitions of(ClusterImage image, QuorumStatus quorum) {
        Map<String, BitSet> byTopic = new HashMap<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (!partition.hasLeader() || quorum.unreachable().contains(partition.leader())) {
                    byTopic.computeIfAbsent(topic.name(), _ -> new BitSet()).set(partition.partition());
                }
            }
        }
        return new UnavailablePartitions(byTopic);
    }

    public boolean hasAnyOf(String topic) {
        return byTopic.containsKey(topic);
    }

    boolean has(TopicPartition partition) {
        BitSet partitions = byTopic.get(partition.topic());
        return partitions != null && partitions.get(partition.partition());
    }

    /** Whether the total lag of a group in some topics is unknown. */
    public boolean affectsLag(GroupSummary group, Predicate<String> topics) {
        return group.topics().anyMatch(each -> affectsLag(each) && topics.test(each.topic()));
    }

    /** Returns the health of a group in some topics. Its latest check may predate an outage, in which it cannot be called healthy. */
    public Health healthOf(GroupSummary group, Predicate<String> topics) {
        Health health = group.health(topics);
        return !health.status().isUnhealthy() && affectsLag(group, topics) ? Health.UNKNOWN : health;
    }

    /** A leader that is reachable can still fail to respond, for example when its disk hangs. */
    boolean affectsLag(GroupSummary.TopicSummary topic) {
        return !topic.lagKnown() || hasAnyOf(topic.topic());
    }
}
