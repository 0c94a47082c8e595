package io.millrace.node;

import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.TermCheck;
import io.millrace.partition.PartitionDirectory;

/** The shared runtime for the shards of all coordinator types. Immutable. */
record ShardHosts(NodeBasis node, PartitionDirectory partitions, TermCheck terms) {
    <E> CoordinatorHosting<E> of(CoordinatorKind<E> kind) {
        return new CoordinatorHosting<>(node.vertx(), node.clock(), node.nodeId(), partitions, terms, kind);
    }
}
