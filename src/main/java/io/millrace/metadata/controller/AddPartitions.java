package io.millrace.metadata.controller;

import java.util.List;
import java.util.Optional;

/**
 * A command to add partitions to a topic. Immutable.
 *
 * @param count the new total partition count
 * @param assignments the replicas of each new partition, if the client assigned them
 */
public record AddPartitions(String topic, int count, Optional<List<List<Integer>>> assignments) {
    public AddPartitions {
        assignments = assignments.map(List::copyOf);
    }
}
