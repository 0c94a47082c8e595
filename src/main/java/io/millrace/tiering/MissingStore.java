package io.millrace.tiering;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.text.Amounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is to be said of a node that was started without an object store although its partitions have records in one. Stateless. */
public final class MissingStore {
    private MissingStore() {}

    /** As {@link Tiering#complaints}. */
    public static Map<String, String> complaints(ClusterImage image, int nodeId) {
        return complaint(image, nodeId)
                .map(sentence -> Map.of(Tiering.AWAY, sentence))
                .orElseGet(Map::of);
    }

    /** Empty where the node does not need one. */
    public static Optional<String> complaint(ClusterImage image, int nodeId) {
        List<String> topics = image.tiers().entrySet().stream()
                .filter(stored -> !stored.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .flatMap(key -> image.topic(key.topicId()).stream()
                        .filter(topic -> topic.partitions()
                                .get(key.partition())
                                .replicas()
                                .contains(nodeId)))
                .map(TopicRegistration::name)
                .distinct()
                .sorted()
                .toList();
        return topics.stream()
                .findFirst()
                .map(first -> "Broker " + nodeId + " has no remote storage configured, but hosts "
                        + Amounts.count(topics.size(), "topic") + " with remote segments (" + first
                        + (topics.size() > 1 ? ", ..." : "")
                        + "). It cannot read those segments or upload new ones. Restart it with"
                        + " remote.log.storage.system.enable=true and the settings for that bucket.");
    }
}
