package io.millrace.metadata.controller;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicPurged;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides how long a deleted topic stays restorable, and when it is purged. Restores and purges are ordered by the
 * metadata log, so a topic is never restored while its records are being erased. Stateless.
 */
public final class SoftDeleteDecisions {
    private SoftDeleteDecisions() {}

    /**
     * What a deletion leaves restorable. Immutable.
     *
     * @param remoteOnly whether the local logs are erased, and only the records in remote storage remain
     */
    public record Restorable(long durationMs, boolean remoteOnly) {}

    /**
     * The topics that {@link #expire} has purged. Immutable.
     *
     * @param evicted those that have not expired, but exceed the limit on kept partitions
     */
    public record Purged(List<TopicRegistration> expired, List<TopicRegistration> evicted) {}

    /** Returns what would remain of a topic if it were deleted now; empty if nothing. */
    static Optional<Restorable> restorable(BrokerConfig config, ClusterImage image, TopicRegistration topic) {
        long durationMs = retentionMs(config, image, topic);
        return !topic.isView() && durationMs > 0
                ? Optional.of(new Restorable(durationMs, config.deletedTopicsRetentionMs() == 0))
                : Optional.empty();
    }

    /** Returns how long a topic stays restorable after its deletion. */
    public static long retentionMs(BrokerConfig config, ClusterImage image, TopicRegistration topic) {
        return hasRemoteRecords(image, topic) ? config.remoteDeletedTopicsMs() : config.deletedTopicsRetentionMs();
    }

    public static boolean hasRemoteRecords(ClusterImage image, TopicRegistration topic) {
        return topic.partitions().stream()
                .anyMatch(partition -> image.remoteLogRange(topic.id(), partition.partition())
                        .filter(range -> !range.isEmpty())
                        .isPresent());
    }

    /** Returns the changes that accompany a topic's deletion, and either keep it restorable or purge it. */
    static List<MetadataChange> softDelete(
            BrokerConfig config, ClusterState state, TopicRegistration topic, boolean purge) {
        Optional<Restorable> restorable = purge ? Optional.empty() : restorable(config, state.image(), topic);
        if (restorable.isEmpty()) {
            return List.of(
                    purged(state, topic.id(), purge, Optional.of(topic.name()).filter(name -> purge)));
        }
        ClusterImage image = state.image();
        MetadataChange kept = keep(
                restorable.get().remoteOnly()
                        ? SoftDeletedTopic.remoteOnly(topic, 0)
                        : new SoftDeletedTopic(topic, 0, true, image.version() + 1));
        Collection<ViewRegistration> views = image.views().of(topic.id());
        return views.isEmpty()
                ? List.of(kept)
                : List.of(
                        kept,
                        new MetadataChange.RestoreStateChanged(
                                topic.id(),
                                image.deletions().states().of(topic.id()).withViews(views)));
    }

    private static MetadataChange keep(SoftDeletedTopic deleted) {
        return new TopicSoftDeleted(deleted.topic().id(), Optional.of(deleted));
    }

    private static MetadataChange purged(ClusterState state, TopicId id, boolean requested, Optional<String> name) {
        return new TopicPurged(id, state.image().version(), requested, name);
    }

    /**
     * Returns the changes after which a deleted topic cannot be restored, and all its records are erased.
     *
     * @param name present if a user has purged all topics with this name
     */
    static List<MetadataChange> purge(ClusterState state, TopicId id, boolean requested, Optional<String> name) {
        return List.of(new TopicSoftDeleted(id, Optional.empty()), purged(state, id, requested, name));
    }

    /** Returns the changes that erase the local logs of a deleted topic, if they are kept. Its remote records stay restorable. */
    public static List<MetadataChange> eraseLogs(ClusterState state, TopicId id) {
        SoftDeletedTopic deleted = state.softDeleted().get(id);
        if (deleted == null || !deleted.logsKept()) {
            return List.of();
        }
        return hasRemoteRecords(state.image(), deleted.topic())
                ? List.of(keep(deleted.withoutLogs()))
                : purge(state, id, false, Optional.empty());
    }

    /**
     * Sets the expiry time of newly deleted topics, and purges those that have expired. Beyond the limit on kept partitions, it erases the logs of the oldest topics.
     */
    public static Decision<Purged> expire(BrokerConfig config, ClusterState state, long nowMs) {
        List<MetadataChange> changes = new ArrayList<>();
        List<TopicRegistration> expired = new ArrayList<>();
        List<TopicRegistration> evicted = new ArrayList<>();
        long keptPartitions = 0;
        for (SoftDeletedTopic deleted : state.softDeleted().values().stream()
                .sorted(SoftDeletedTopic.OLDEST_FIRST.reversed())
                .toList()) {
            TopicRegistration topic = deleted.topic();
            if (deleted.restorableUntilMs() == 0) {
                long durationMs = retentionMs(config, state.image(), topic);
                changes.add(keep(deleted.until(nowMs + Math.min(durationMs, Long.MAX_VALUE - nowMs))));
            } else if (nowMs >= deleted.restorableUntilMs()) {
                changes.addAll(purge(state, topic.id(), false, Optional.empty()));
                expired.add(topic);
            } else if (deleted.logsKept()) {
                boolean newest = keptPartitions == 0;
                keptPartitions += topic.partitions().size();
                if (!newest && keptPartitions > config.deletedTopicsMaxPartitions()) {
                    changes.addAll(eraseLogs(state, topic.id()));
                    evicted.add(topic);
                }
            }
        }
        return new Decision<>(changes, new Purged(expired, evicted));
    }

    /** Returns the partitions with remote objects whose topic was deleted and cannot be restored. Only a deletion leaves such a range. */
    public static List<PartitionId> purgedRanges(ClusterState state) {
        return state.image().tiers().keySet().stream()
                .filter(key -> state.image().topic(key.topicId()).isEmpty())
                .filter(key -> !state.softDeleted().containsKey(key.topicId()))
                .toList();
    }

    /** Returns the restorable topics with a name and a public ID, the most recently deleted one first. */
    public static Outcome<List<SoftDeletedTopic>> find(ClusterImage image, String name, Optional<TopicId> id) {
        List<SoftDeletedTopic> found = image.deletions().restorable().values().stream()
                .filter(deleted -> deleted.topic().name().equals(name))
                .filter(deleted ->
                        id.map(image.publicId(deleted.topic().id())::equals).orElse(true))
                .sorted(SoftDeletedTopic.OLDEST_FIRST.reversed())
                .toList();
        return found.isEmpty()
                ? Outcome.refused(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "There is no deleted topic " + name
                                + id.map(one -> " with ID " + one).orElse("")
                                + " that can be restored. It may have been purged, which the broker log records. Run 'millrace topic restore' to list the deleted topics.")
                : Outcome.done(found);
    }
}
