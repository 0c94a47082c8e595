package io.millrace.metadata.controller;

import java.util.List;
import java.util.Optional;

/**
 * A command to reassign a partition. Immutable.
 *
 * @param replicas the complete target replica set, preferred leader first; empty cancels the reassignment in progress
 * @param allowReplicaCountChange whether the replication factor may change
 */
public record AlterReassignment(
        String topic, int partition, Optional<List<Integer>> replicas, boolean allowReplicaCountChange) {
    public AlterReassignment {
        replicas = replicas.map(List::copyOf);
    }
}
