package io.millrace.coordinator.transaction.restore;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.coordinator.transaction.restore.Resolution.Began;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers when this broker learned that a topic was deleted. Its coordinators skip the topic's markers only from then on, so a transaction
 * that began earlier, by the same clock, has no predecessor whose marker was skipped.
 *
 * <p>Thread-safe because the map is concurrent. Bounded by the restorable and the restored topics.
 */
public final class DeletionTimes implements ImageListener {
    private static final long MAX_CLOCK_STEP_MS = 1_000;

    /** Another coordinator may have taken the start time of a transaction. */
    private static final long MAX_CLOCK_SKEW_MS = 60_000;

    private final Clock clock;
    private final long startedMs;
    private final Map<TopicId, Deletion> deletions = new ConcurrentHashMap<>();

    /** @param coordinators the transaction state topic before the deletion; empty if the time proves nothing about earlier transactions */
    private record Deletion(
            long version, long seenMs, long seenMonotonicMs, Optional<TopicRegistration> coordinators) {}

    public DeletionTimes(Clock clock) {
        this.clock = clock;
        this.startedMs = clock.nowMs();
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ClusterImage previous = delta.previous();
        DeletionImage now = delta.current().deletions();
        for (TopicId id : now.changedSince(previous.deletions())) {
            SoftDeletedTopic deleted =
                    now.restorable().getOrDefault(id, now.restored().get(id));
            Deletion known = deletions.get(id);
            if (deleted == null) {
                deletions.remove(id);
            } else if (known == null || known.version() != deleted.deletedVersion()) {
                // An earlier deletion of the topic may have skipped markers too.
                boolean first = previous.topic(id).isPresent()
                        && !previous.deletions().restored().containsKey(id);
                deletions.put(
                        id,
                        new Deletion(
                                deleted.deletedVersion(),
                                clock.nowMs(),
                                clock.monotonicMs(),
                                previous.topic(InternalTopics.TRANSACTION_STATE).filter(topic -> first)));
            }
        }
        return Future.succeededFuture();
    }

    /** Returns false if a transaction has certainly begun after the deletion, and so belongs to a new topic with the same name. */
    boolean mayPrecedeDeletion(TopicId topicId, long transactionStartedMs) {
        return transactionStartedMs <= deletion(topicId).seenMs() + MAX_CLOCK_SKEW_MS;
    }

    /** Returns whether another broker may not have learned of a deletion yet. */
    boolean isRecent(TopicId topicId) {
        return mayPrecedeDeletion(topicId, clock.nowMs());
    }

    private Deletion deletion(TopicId topicId) {
        return deletions.getOrDefault(topicId, new Deletion(0, startedMs, 0, Optional.empty()));
    }

    /** A log that has lost records may lack the marker of an earlier transaction. */
    static boolean isComplete(ClusterImage image, TopicId topicId, int partition) {
        return image.topic(topicId)
                .flatMap(topic -> topic.partition(partition))
                .filter(restored -> restored.uncleanEpoch() <= image.deletions().epochBeforeRestore(topicId, partition))
                .isPresent();
    }

    /** Places the start of a transaction that this broker coordinates. */
    Began began(ClusterImage image, TopicId topicId, int partition, String transactionalId, long transactionStartedMs) {
        Deletion deletion = deletion(topicId);
        if (transactionStartedMs > deletion.seenMs()) {
            return Began.AFTER_DELETION;
        }
        Optional<Integer> epochThen = coordinatorEpoch(deletion.coordinators(), transactionalId);
        boolean sameCoordinator = epochThen.isPresent()
                && epochThen.equals(coordinatorEpoch(image.topic(InternalTopics.TRANSACTION_STATE), transactionalId));
        boolean complete = isComplete(image, topicId, partition);
        boolean clockWentBack = clock.monotonicMs() - deletion.seenMonotonicMs()
                > clock.nowMs() - deletion.seenMs() + MAX_CLOCK_STEP_MS;
        return sameCoordinator && complete && !clockWentBack && transactionStartedMs < deletion.seenMs()
                ? Began.BEFORE_DELETION
                : Began.UNCERTAIN;
    }

    private static Optional<Integer> coordinatorEpoch(Optional<TopicRegistration> states, String transactionalId) {
        return states.flatMap(topic -> topic.partition(ShardHash.partitionOf(
                        transactionalId, topic.partitions().size())))
                .map(PartitionRegistration::leaderEpoch);
    }
}
