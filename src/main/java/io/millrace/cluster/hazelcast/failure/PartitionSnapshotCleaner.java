package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.PartitionStateManager;

/**
 * Deletes the copy of the partition table that Hazelcast keeps for each member that has left. It serves members that
 * return with their UUID and persistent data, which brokers never do, so each restart of a peer would leak one.
 *
 * <p>Depends on Hazelcast's internal API. Thread-safe.
 */
public final class PartitionSnapshotCleaner extends MembershipAdapter {
    private final PartitionStateManager partitions;

    public PartitionSnapshotCleaner(HazelcastInstance instance) {
        partitions = ((HazelcastInstanceProxy) instance)
                .getOriginal()
                .node
                .partitionService
                .getPartitionStateManager();
    }

    /** Hazelcast has stored the copy before it sends this event. */
    @Override
    public void memberRemoved(MembershipEvent event) {
        partitions.removeSnapshot(event.getMember().getUuid());
    }
}
