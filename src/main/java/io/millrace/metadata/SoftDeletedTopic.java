package io.millrace.metadata;

import java.util.Comparator;
import java.util.List;

/**
 * A deleted topic that can be restored. Immutable.
 *
 * @param topic its registration at the time of deletion
 * @param restorableUntilMs the wall-clock time after which it is purged; 0 until the controller sets it
 * @param logsKept whether the brokers keep their logs. If not, only its records in remote storage can be restored.
 * @param deletedVersion the metadata version that deleted it; 0 if its logs were never kept
 */
public record SoftDeletedTopic(TopicRegistration topic, long restorableUntilMs, boolean logsKept, long deletedVersion) {
    public static final Comparator<SoftDeletedTopic> OLDEST_FIRST = Comparator.comparingLong(
                    SoftDeletedTopic::deletedVersion)
            .thenComparingLong(
                    deleted -> deleted.restorableUntilMs() == 0 ? Long.MAX_VALUE : deleted.restorableUntilMs())
            .thenComparing(deleted -> deleted.topic().name());

    public SoftDeletedTopic {
        if (!logsKept && deletedVersion == 0) {
            // This form is stored without election states, and must be the same after it is read.
            List<PartitionRegistration> partitions = topic.partitions().stream()
                    .map(partition -> partition.withElection(ElectionState.NONE))
                    .toList();
            topic = new TopicRegistration(topic.id(), topic.name(), topic.overrides(), partitions);
        }
    }

    /** Returns a deleted topic in the form that all versions with tiered storage support. */
    public static SoftDeletedTopic remoteOnly(TopicRegistration topic, long restorableUntilMs) {
        return new SoftDeletedTopic(topic, restorableUntilMs, false, 0);
    }

    public SoftDeletedTopic withTopic(TopicRegistration changed) {
        return new SoftDeletedTopic(changed, restorableUntilMs, logsKept, deletedVersion);
    }

    public SoftDeletedTopic until(long untilMs) {
        return new SoftDeletedTopic(topic, untilMs, logsKept, deletedVersion);
    }

    public SoftDeletedTopic withoutLogs() {
        return new SoftDeletedTopic(topic, restorableUntilMs, false, deletedVersion);
    }

    /** Returns the feature level that is required to store this topic. */
    ChangeKind kind() {
        return logsKept || deletedVersion != 0 ? ChangeKind.KEPT_LOGS : ChangeKind.SOFT_DELETED_TOPIC;
    }
}
