package io.millrace.feature;

import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;

/** The shared runtime for the shards of all coordinator types. Immutable. */
public record ShardHosts(BrokerContext broker, HostedPartitions partitions, LeadershipCheck leadershipCheck) {
    public <E> CoordinatorHosting<E> of(CoordinatorKind<E> kind) {
        return new CoordinatorHosting<>(
                broker.vertx(), broker.clock(), broker.nodeId(), partitions, leadershipCheck, kind);
    }
}
