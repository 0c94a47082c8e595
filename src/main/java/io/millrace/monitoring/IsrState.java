package io.millrace.monitoring;

import io.millrace.metadata.PartitionRegistration;

/**
 * The ISR of a partition as its leader sees it. Without a quorum the ISR cannot shrink: its unreachable members are not in sync, and
 * they block acks=all whatever {@code min.insync.replicas} is. Immutable.
 */
record IsrState(int inSync, boolean underReplicated, boolean underMinIsr, boolean atMinIsr) {
    static IsrState of(PartitionRegistration partition, int minIsr, QuorumStatus quorum) {
        int inSync = partition.isr().size();
        for (int node : partition.isr()) {
            inSync -= quorum.isMissing(node) ? 1 : 0;
        }
        int replicas = partition.replicas().size();
        boolean blocked = inSync < minIsr || inSync < partition.isr().size();
        return new IsrState(
                inSync, inSync < replicas - partition.adding().size(), blocked, !blocked && inSync == minIsr);
    }
}
