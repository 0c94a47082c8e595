package io.millrace.feature.tiering.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the alert for a broker that was started without remote storage although it hosts partitions with remote
 * segments. Stateless.
 */
public final class MissingRemoteStorageAlert {
    private MissingRemoteStorageAlert() {}

    /** Returns alert messages by alert name, like {@link Tiering#alertMessages}. */
    public static Map<String, String> alertMessages(ClusterImage image, int nodeId) {
        return alertMessage(image, nodeId)
                .map(sentence -> Map.of(Tiering.OUTAGE_ALERT, sentence))
                .orElseGet(Map::of);
    }

    /** Returns the alert message, or empty if the broker does not need remote storage. */
    public static Optional<String> alertMessage(ClusterImage image, int nodeId) {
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
