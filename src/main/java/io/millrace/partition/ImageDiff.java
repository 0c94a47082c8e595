package io.millrace.partition;

import io.millrace.common.PersistentMap;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The difference between two metadata images, as it affects hosted partitions. Immutable.
 *
 * @param removed the deleted topics
 * @param changed the topics that are new, or whose registration or effective config may differ
 */
public record ImageDiff(List<TopicId> removed, List<TopicRegistration> changed) {
    /** Compares two images. They share unchanged objects, so equal registrations are cheap to detect. */
    public static ImageDiff between(ClusterImage previous, ClusterImage current) {
        boolean allConfigsChanged = !previous.dynamicConfigs()
                .brokers()
                .equals(current.dynamicConfigs().brokers());
        Map<TopicId, TopicRegistration> before = previous.topicsById();
        Map<TopicId, TopicRegistration> after = current.topicsById();
        List<TopicRegistration> older = new ArrayList<>();
        List<TopicRegistration> newer = new ArrayList<>();
        PersistentMap.copyOf(after).forEachChangeSince(PersistentMap.copyOf(before), older::add, newer::add);
        return new ImageDiff(
                older.stream()
                        .map(TopicRegistration::id)
                        .filter(id -> !after.containsKey(id))
                        .toList(),
                allConfigsChanged
                        ? List.copyOf(after.values())
                        : newer.stream()
                                .filter(topic -> !topic.equals(before.get(topic.id())))
                                .toList());
    }

    /** Returns the partitions of a topic that have a replica on a broker. */
    static List<PartitionRegistration> onNode(TopicRegistration topic, int nodeId) {
        return topic.partitions().stream()
                .filter(registration -> registration.replicas().contains(nodeId))
                .toList();
    }

    /** Returns whether all replicas of a partition are on other brokers. */
    static boolean leftNode(TopicRegistration topic, int partition, int nodeId) {
        return partition < topic.partitions().size()
                && !topic.partitions().get(partition).replicas().contains(nodeId);
    }
}
