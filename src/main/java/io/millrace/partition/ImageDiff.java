package io.millrace.partition;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.TopicId;
import java.util.ArrayList;
import java.util.List;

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
        List<TopicId> removed = previous.topicsById().keySet().stream()
                .filter(id -> !current.topicsById().containsKey(id))
                .toList();
        List<TopicRegistration> changed = new ArrayList<>();
        for (TopicRegistration topic : current.topicsById().values()) {
            if (allConfigsChanged || !topic.equals(previous.topicsById().get(topic.id()))) {
                changed.add(topic);
            }
        }
        return new ImageDiff(removed, List.copyOf(changed));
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
