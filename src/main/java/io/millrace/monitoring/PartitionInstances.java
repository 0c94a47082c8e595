package io.millrace.monitoring;

import io.millrace.partition.hosting.PartitionVerticles;
import java.util.List;

/**
 * Describes the verticle instances that own partitions, and their queues. Thread-safe because {@link
 * PartitionVerticles} is.
 */
public final class PartitionInstances {
    private final PartitionVerticles verticles;

    public PartitionInstances(PartitionVerticles verticles) {
        this.verticles = verticles;
    }

    /** How many partitions each instance has. */
    public List<Integer> partitions() {
        return verticles.partitionsPerOwner();
    }

    /** Returns how many partitions would change owner with {@code count} instances. */
    public int partitionsMovedAt(int count) {
        return verticles.partitionsMovedAt(count);
    }

    public int queuedCommands() {
        return verticles.queuedCommands();
    }

    public long queuedBytes() {
        return verticles.queuedBytes();
    }
}
