package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.replication.FollowedPartition.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one fetch session, and their pending updates for the leader. Owned by the fetching context.
 *
 * <p>Invariant: every pending update is for a partition that is in the session or was removed from it.
 */
final class FollowedPartitions {
    private final Map<PartitionId, FollowedPartition> partitions = new HashMap<>();

    /** The partitions whose position must be sent to the leader, in FIFO order. */
    private final Map<PartitionId, FollowedPartition> unsent = new LinkedHashMap<>();

    private final Set<PartitionId> removed = new LinkedHashSet<>();

    /** Adds a partition, or rechecks the position of one already in the session. */
    void update(PartitionId key, HostedPartition hosted) {
        FollowedPartition known = partitions.get(key);
        if (known == null || known.hosted() != hosted) {
            known = new FollowedPartition(key, hosted);
            partitions.put(key, known);
        }
        removed.remove(key);
        enqueueIfChanged(known);
    }

    void remove(PartitionId key) {
        if (partitions.remove(key) != null) {
            unsent.remove(key);
            removed.add(key);
        }
    }

    @Nullable
    FollowedPartition find(PartitionId key) {
        return partitions.get(key);
    }

    private boolean contains(FollowedPartition partition) {
        return partitions.get(partition.key()) == partition;
    }

    // ---- updates for the leader

    void enqueueIfChanged(FollowedPartition partition) {
        if (contains(partition) && partition.hasUpdate()) {
            unsent.put(partition.key(), partition);
        }
    }

    void enqueue(FollowedPartition partition) {
        if (contains(partition)) {
            partition.transitionTo(State.PENDING);
            unsent.put(partition.key(), partition);
        }
    }

    /** Queues all positions to be sent again, because the leader has lost the session. */
    void resendAll() {
        removed.clear();
        for (FollowedPartition partition : partitions.values()) {
            if (partition.state() == State.PARKED) {
                enqueue(partition);
            }
        }
    }

    boolean hasUpdates() {
        return !unsent.isEmpty() || !removed.isEmpty();
    }

    /** Returns whether any fetch is parked at the leader, which could then respond without a further update. */
    boolean anyParked() {
        return partitions.values().stream().anyMatch(partition -> partition.state() == State.PARKED);
    }

    /** Dequeues the next updates for the leader: all removed partitions and up to {@code max} positions. */
    List<PartitionFetch> drainUpdates(int max) {
        List<PartitionFetch> fetches = new ArrayList<>(Math.min(unsent.size() + removed.size(), max));
        if (!removed.isEmpty()) { // Clearing a set takes as long as it was ever large.
            removed.forEach(key -> fetches.add(PartitionFetch.removal(key)));
            removed.clear();
        }
        Iterator<FollowedPartition> next = unsent.values().iterator();
        while (next.hasNext() && fetches.size() < max) {
            fetches.add(next.next().nextFetch());
            next.remove();
        }
        return fetches;
    }
}
