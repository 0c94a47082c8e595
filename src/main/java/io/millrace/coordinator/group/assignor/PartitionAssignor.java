package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.Map;

/** A strategy for assigning partitions to members. Stateless and deterministic. */
public interface PartitionAssignor {
    /** Returns the name by which members select this assignor. */
    String name();

    /**
     * Assigns every partition of every subscribed topic to one of its subscribers.
     *
     * @param partitionCounts the partition count of every subscribed topic
     * @param racks the racks of the replicas; a rack-aware assignor prefers members in these racks
     * @return the target assignment by member ID
     */
    Map<String, PartitionSet> assign(
            Collection<Assignee> members, Map<TopicId, Integer> partitionCounts, PartitionRacks racks);
}
