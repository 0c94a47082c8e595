package io.millrace.metadata.controller.placement;

import static io.millrace.metadata.controller.placement.PartitionFootprint.PARTITION_BYTES;
import static io.millrace.metadata.controller.placement.PartitionFootprint.REPLICA_BYTES;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.memory.HeapAccount;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rejects new topics, partitions and replicas that would take any broker beyond {@code heap.partitions.max.bytes}. The
 * limit of the broker that evaluates the request is applied to all brokers. Internal topics are always admitted.
 *
 * <p>One instance serves one request, and counts what it has admitted for the earlier items.
 */
public final class PartitionAdmission {
    private final HeapAccount account;
    private final int nodeId;
    private final ClusterImage start;
    private final ReplicaLoad existing;
    private final ReplicaLoad admitted = new ReplicaLoad();

    /**
     * Starts a request.
     *
     * @param account the heap account of the evaluating broker, whose ID is {@code nodeId}
     * @param start the image before the request
     * @param existing the counts of an earlier request, which are brought up to date, or new ones
     */
    public PartitionAdmission(HeapAccount account, int nodeId, ClusterImage start, ReplicaLoad existing) {
        this.nodeId = nodeId;
        this.account = account;
        this.start = start;
        this.existing = existing;
    }

    /**
     * Returns the outcome unchanged if it is already a rejection or its changes to {@code image} fit. Otherwise returns
     * a rejection.
     */
    public <T> Outcome<T> admit(ClusterImage image, Outcome<T> decided, Function<T, List<MetadataChange>> changes) {
        return decided.flatMap(value -> rejection(image, changes.apply(value))
                .<Outcome<T>>map(message -> Outcome.refused(OperationError.Reason.POLICY_VIOLATION, message))
                .orElse(decided));
    }

    private Optional<String> rejection(ClusterImage image, List<MetadataChange> changes) {
        ReplicaLoad added = new ReplicaLoad();
        Optional<String> topic = Optional.empty();
        for (MetadataChange change : changes) {
            Optional<String> name = count(image, change, added);
            topic = topic.or(() -> name);
        }
        if (topic.isEmpty() || added.isEmpty()) {
            return Optional.empty();
        }
        existing.moveTo(start);
        boolean internal = InternalTopics.contains(topic.get()) || InternalTopics.isReplayed(topic.get());
        for (int node : image.brokers().keySet()) {
            if (!internal && added.bytesOn(node) > 0 && !fits(node, added)) {
                return Optional.of(account.reject(
                        "add %s replicas of topic '%s' to broker %s, which has %s (each takes about %s KB of heap)"
                                .formatted(
                                        added.replicasOn(node),
                                        topic.get(),
                                        node,
                                        existing.replicasOn(node) + admitted.replicasOn(node),
                                        (REPLICA_BYTES + PARTITION_BYTES) >> 10)));
            }
        }
        admitted.addAll(added);
        return Optional.empty();
    }

    private boolean fits(int node, ReplicaLoad added) {
        long newBytes = admitted.bytesOn(node) + added.bytesOn(node);
        long bytes = existing.bytesOn(node) + newBytes;
        if (added.replicasOn(node) == 0) {
            // A full broker still accepts metadata, within a margin, so that brokers added to the cluster can be used.
            return bytes <= account.limitBytes() + account.limitBytes() / 10;
        }
        return bytes <= account.limitBytes() && (node != nodeId || account.admits(newBytes));
    }

    /** Adds what a change creates, and returns the name of its topic. */
    private static Optional<String> count(ClusterImage image, MetadataChange change, ReplicaLoad added) {
        return switch (change) {
            case TopicCreated created -> {
                added.addTopic(created.topic(), 1);
                yield Optional.of(created.topic().name());
            }
            case PartitionsAdded more -> {
                added.addPartitions(more.partitions(), 1);
                yield image.topic(more.topicId()).map(TopicRegistration::name);
            }
            case PartitionChanged changed -> {
                Optional<TopicRegistration> topic = image.topic(changed.topicId());
                List<Integer> before = topic.flatMap(
                                found -> found.partition(changed.partition().partition()))
                        .map(PartitionRegistration::replicas)
                        .orElse(List.of());
                changed.partition().replicas().stream()
                        .filter(node -> !before.contains(node))
                        .forEach(node -> added.addReplicas(node, 1));
                yield topic.map(TopicRegistration::name);
            }
            default -> Optional.empty();
        };
    }
}
