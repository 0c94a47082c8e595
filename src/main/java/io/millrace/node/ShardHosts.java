package io.millrace.node;

import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.TermCheck;
import io.millrace.partition.PartitionDirectory;

/** What the shards of every kind of coordinator run on. Immutable. */
record ShardHosts(NodeBasis node, PartitionDirectory partitions, TermCheck terms) {
    <E> CoordinatorHosting<E> of(CoordinatorKind<E> kind) {
        return new CoordinatorHosting<>(node.vertx(), node.clock(), node.nodeId(), partitions, terms, kind);
    }
}
