package io.millrace.feature.queues.coordinator;

import io.millrace.common.TopicId;

/** Identifies a share partition: one partition in one share group. Immutable. */
public record ShareKey(String groupId, TopicId topicId, int partition) {
    /** Returns the key that is hashed to select the partition of {@code __share_group_state}, as in Kafka. */
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }

    @Override
    public String toString() {
        return coordinatorKey();
    }
}
