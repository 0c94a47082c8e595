package io.millrace.feature.iceberg.runtime;

import io.millrace.common.TopicId;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Tracks deleted topics that had a table, until the table coordinators know their end offsets. Must receive a metadata
 * image before partitions are removed for it. Thread-safe because its map is. Its size is bounded by the number of
 * topics deleted within a few seconds.
 */
public final class DeletedTopics implements ImageListener {
    private final HostedPartitions partitions;
    private final int nodeId;
    private final Map<TopicId, Deleted> waiting = new ConcurrentHashMap<>();

    /**
     * A deleted topic.
     *
     * @param leaderPartitions its partitions that this broker led
     */
    private record Deleted(String name, List<HostedPartition> leaderPartitions) {
        /** Returns the end offsets, or empty until all partitions are closed. */
        Optional<Map<Integer, Long>> endOffsets() {
            return leaderPartitions.stream()
                            .allMatch(hosted -> hosted.snapshot().clientError().isPresent())
                    ? Optional.of(leaderPartitions.stream()
                            .collect(Collectors.toMap(
                                    hosted -> hosted.topicPartition().partition(),
                                    hosted -> hosted.snapshot().lastStable().offset())))
                    : Optional.empty();
        }
    }

    public DeletedTopics(HostedPartitions partitions, int nodeId) {
        this.partitions = partitions;
        this.nodeId = nodeId;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        for (TopicRegistration topic : delta.deletedTopics()) {
            if (TableSettings.isEnabled(topic.overrides())) {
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

    /** Returns the notifications for the topics whose end offsets are known. */
    List<TopicDeletedRequest> pendingRequests() {
        return waiting.entrySet().stream()
                .flatMap(topic -> topic.getValue().endOffsets().stream()
                        .map(ends -> new TopicDeletedRequest(topic.getValue().name(), topic.getKey(), ends)))
                .toList();
    }

    void remove(TopicId topic) {
        waiting.remove(topic);
    }
}
