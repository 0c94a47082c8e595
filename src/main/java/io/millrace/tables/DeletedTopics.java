package io.millrace.tables;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.TopicRegistration;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.common.TopicId;
import io.millrace.config.TableSettings;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Topics that were tables as well and were deleted, until the coordinators of these know where they ended. To be told of images before partitions are removed
 * for them. Thread-safe because its map is; bounded by the topics that are deleted within a few seconds.
 */
public final class DeletedTopics implements ImageListener {
    private final PartitionDirectory partitions;
    private final int nodeId;
    private final Map<TopicId, Deleted> waiting = new ConcurrentHashMap<>();

    /**
     * A topic that is gone.
     *
     * @param led partitions of it that this node led
     */
    private record Deleted(String name, List<HostedPartition> led) {
        /** Empty until nobody writes to them any more. */
        Optional<Map<Integer, Long>> ends() {
            return led.stream().allMatch(hosted -> hosted.snapshot().closed().isPresent())
                    ? Optional.of(led.stream()
                            .collect(Collectors.toMap(
                                    hosted -> hosted.topicPartition().partition(),
                                    hosted -> hosted.snapshot().lastStable().offset())))
                    : Optional.empty();
        }
    }

    public DeletedTopics(PartitionDirectory partitions, int nodeId) {
        this.partitions = partitions;
        this.nodeId = nodeId;
    }

    @Override
    public Future<Void> onImage(ClusterImage previous, ClusterImage current) {
        for (TopicRegistration topic : previous.topicsById().values()) {
            if (TableSettings.isEnabled(topic.overrides())
                    && !current.topicsById().containsKey(topic.id())) {
                List<HostedPartition> led = topic.partitions().stream()
                        .filter(partition -> partition.leader() == nodeId)
                        .map(PartitionRegistration::partition)
                        .flatMap(partition -> partitions.find(topic.id(), partition).stream())
                        .toList();
                if (!led.isEmpty()) {
                    waiting.put(topic.id(), new Deleted(topic.name(), led));
                }
            }
        }
        return Future.succeededFuture();
    }

    /** Those whose ends are known. */
    List<GoneCall> calls() {
        return waiting.entrySet().stream()
                .flatMap(topic -> topic.getValue().ends().stream()
                        .map(ends -> new GoneCall(topic.getValue().name(), topic.getKey(), ends)))
                .toList();
    }

    void forget(TopicId topic) {
        waiting.remove(topic);
    }
}
