package io.millrace.server;

import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.LeadershipCheck;
import io.millrace.partition.HostedPartitions;

/** The shared runtime for the shards of all coordinator types. Immutable. */
record ShardHosts(BrokerContext node, HostedPartitions partitions, LeadershipCheck leadershipCheck) {
    <E> CoordinatorHosting<E> of(CoordinatorKind<E> kind) {
        return new CoordinatorHosting<>(node.vertx(), node.clock(), node.nodeId(), partitions, leadershipCheck, kind);
    }
}
