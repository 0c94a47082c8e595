package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.PartitionSnapshot;
import java.util.Optional;

/**
 * Resolves a partition named by a client to a hosted partition or an error. Immutable; thread-safe because the
 * directory and the image are.
 */
final class PartitionLookup {
    private static final int ANY_EPOCH = -1;

    private final HostedPartitions hostedPartitions;
    private final ClusterView cluster;

    PartitionLookup(HostedPartitions hostedPartitions, ClusterView cluster) {
        this.hostedPartitions = hostedPartitions;
        this.cluster = cluster;
    }

    /**
     * Returns the partition if this broker hosts it, serving or not. Clients without topic IDs send {@link
     * TopicId#ZERO}.
     */
    Optional<HostedPartition> hosted(TopicId topicId, String topic, int partition) {
        ClusterImage image = cluster.image();
        if (topic.isEmpty() && image.deletions().keepsLogs(topicId)) {
            // A restore may already have opened it, but the request was not authorized, because this image lacks the
            // name.
            return Optional.empty();
        }
        Optional<HostedPartition> found = topicId.equals(TopicId.ZERO)
                ? image.topic(topic).flatMap(registration -> hostedPartitions.find(registration.id(), partition))
                : hostedPartitions.find(topicId, partition);
        return found.isPresent() && wasRenamed(image, found.get().topicId(), topic) ? Optional.empty() : found;
    }

    /**
     * Returns whether a request may be meant for a topic as it was before a restore under another name. A broker opens the restored
     * partitions before it publishes the image that has their new ID, and a caller within the broker may hold the old name.
     */
    private boolean wasRenamed(ClusterImage image, TopicId topicId, String topic) {
        if (!cluster.newestImage().publicId(topicId).equals(image.publicId(topicId))) {
            return true;
        }
        return !topic.isEmpty()
                && !image.publicId(topicId).equals(topicId)
                && image.topic(topic)
                        .map(image::logIdOf)
                        .filter(topicId::equals)
                        .isEmpty();
    }

    /** Returns the error for a partition that {@link #hosted} did not find. */
    OperationError notHostedError(TopicId topicId, String topic, int partition) {
        boolean byId = !topicId.equals(TopicId.ZERO);
        Optional<TopicRegistration> registration =
                byId ? cluster.image().topic(topicId) : cluster.image().topic(topic);
        if (registration.isEmpty() || wasRenamed(cluster.image(), topicId, topic)) {
            return byId && topic.isEmpty()
                    ? new OperationError(
                            OperationError.Reason.UNKNOWN_TOPIC_ID, "topic ID " + topicId + " does not exist")
                    : new OperationError(
                            OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic + " does not exist");
        }

        String name = registration.get().name();
        int count = registration.get().partitions().size();
        if (partition < 0 || partition >= count) {
            return new OperationError(
                    OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "partition " + partition + " of topic " + name + " does not exist; the partition count is "
                            + count);
        }
        return registration
                .get()
                .partitions()
                .get(partition)
                .noLeaderError(name)
                .orElseGet(() -> new OperationError(
                        OperationError.Reason.NOT_LEADER,
                        "this broker is not the leader of " + name + "-" + partition
                                + "; refresh metadata and retry on the leader"));
    }

    /**
     * Returns the error for an operation that needs a log of its own, if the topic is a view.
     *
     * @param action see {@link TopicRegistration#viewMessage}
     */
    Optional<OperationError> viewError(TopicId topicId, String topic, String action) {
        ViewImage views = cluster.image().views();
        return Optional.ofNullable(views.find(topicId, topic))
                .map(view -> new OperationError(
                        OperationError.Reason.INVALID_TOPIC, views.asTopic(view).viewMessage(action)));
    }

    boolean isView(PartitionRef ref) {
        return cluster.image().views().find(ref.topicId(), ref.topic()) != null;
    }

    /** Returns an error if the partition's topic has deletion protection. */
    Optional<OperationError> protectionError(PartitionRef ref) {
        ClusterImage image = cluster.newestImage();
        return (ref.topicId().equals(TopicId.ZERO) ? image.topic(ref.topic()) : image.topic(ref.topicId()))
                .flatMap(DeletionProtection::recordDeletionError);
    }

    /** Like {@link #resolveServing}, but resolves a partition of a view to the one whose offsets it shares. */
    Outcome<HostedPartition> resolveOffsets(PartitionRef ref) {
        ViewRegistration view = cluster.image().views().find(ref.topicId(), ref.topic());
        return resolveServing(
                view == null
                        ? ref
                        : new PartitionRef(view.topicId(), view.topic(), ref.partition(), ref.currentLeaderEpoch()));
    }

    /** Returns the partition if it can serve a client with this leader epoch, otherwise the error. */
    Outcome<HostedPartition> resolveServing(PartitionRef ref) {
        Optional<HostedPartition> hosted = hosted(ref.topicId(), ref.topic(), ref.partition());
        if (hosted.isEmpty()) {
            return new Outcome.Refused<>(notHostedError(ref.topicId(), ref.topic(), ref.partition()));
        }
        Optional<OperationError> refusal =
                leaderError(hosted.get(), hosted.get().snapshot(), ref.currentLeaderEpoch());
        return refusal.<Outcome<HostedPartition>>map(Outcome.Refused::new).orElseGet(() -> Outcome.done(hosted.get()));
    }

    /**
     * Returns the error for a read of corrupt records: retriable if another replica can take over, otherwise the
     * location of the corruption.
     */
    OperationError corruptionError(HostedPartition hosted, OperationError damage) {
        boolean othersInSync = cluster.image()
                .topic(hosted.topicId())
                .map(topic -> topic.partitions()
                        .get(hosted.topicPartition().partition())
                        .isr())
                .filter(isr -> isr.size() > 1)
                .isPresent();
        return othersInSync
                ? new OperationError(
                        OperationError.Reason.STORAGE_ERROR,
                        damage.message() + " Leadership is moving to another replica. Refresh metadata and retry.")
                : damage;
    }

    /** Returns the error for a request that needs the leader, if any. Followers also report an epoch mismatch first. */
    static Optional<OperationError> leaderError(
            HostedPartition hosted, PartitionSnapshot snapshot, int currentLeaderEpoch) {
        Optional<OperationError> closed = snapshot.clientError();
        if (closed.isPresent() && closed.get().reason() != OperationError.Reason.NOT_LEADER) {
            return closed;
        }
        Optional<OperationError> otherEpoch = leaderEpochError(hosted, snapshot, currentLeaderEpoch);
        return otherEpoch.isPresent() ? otherEpoch : closed;
    }

    /** Validates the client's leader epoch against the current one (KIP-320). */
    static Optional<OperationError> leaderEpochError(
            HostedPartition hosted, PartitionSnapshot snapshot, int currentLeaderEpoch) {
        if (currentLeaderEpoch == ANY_EPOCH || currentLeaderEpoch == snapshot.leaderEpoch()) {
            return Optional.empty();
        }
        boolean fenced = currentLeaderEpoch < snapshot.leaderEpoch();
        return Optional.of(new OperationError(
                fenced ? OperationError.Reason.FENCED_LEADER_EPOCH : OperationError.Reason.UNKNOWN_LEADER_EPOCH,
                hosted.topicPartition() + " has leader epoch " + snapshot.leaderEpoch()
                        + ", but the request has leader epoch " + currentLeaderEpoch));
    }
}
