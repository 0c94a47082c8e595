package io.millrace.monitoring;

/** Counts over all partitions of an image. Immutable. */
record ReplicaCounts(
        long partitions,
        long replicas,
        long leaders,
        long underReplicated,
        long underMinIsr,
        long atMinIsr,
        long reassigning,
        long leaderless,
        long notPreferred) {}
