package io.millrace.cluster.isrmap;

import java.util.List;

/**
 * What one broker has published. Immutable.
 *
 * @param ageMs the time since the report arrived, on the reader's monotonic clock; normally at most two seconds more than
 *     {@link IsrMap#INTERVAL_MS}
 * @param replicas in no particular order; may include replicas that have since been moved or deleted
 */
public record BrokerReport(int nodeId, long ageMs, BrokerStatus status, List<ReplicaReport> replicas) {
    public BrokerReport {
        replicas = List.copyOf(replicas);
    }
}
