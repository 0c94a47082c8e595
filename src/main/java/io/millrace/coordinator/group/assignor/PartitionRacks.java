package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.Set;

/** Looks up the racks of a partition's replicas. Implementations use an immutable metadata snapshot. */
@FunctionalInterface
public interface PartitionRacks {
    /** No rack information. */
    PartitionRacks UNKNOWN = (topic, partition) -> Set.of();

    /** Returns the racks, or an empty set if unknown. */
    Set<String> of(TopicId topic, int partition);
}
