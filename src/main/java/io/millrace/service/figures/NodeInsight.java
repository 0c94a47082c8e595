package io.millrace.service.figures;

import java.util.function.Supplier;

/** Everything that people may want to see of this node beside its metrics. Immutable; its parts are thread-safe. */
public record NodeInsight(
        NodeTotals totals,
        NodeHistory history,
        LocalReplicas replicas,
        LogTimes times,
        KeyRanking keys,
        PartitionInstances instances,
        Supplier<QuorumStatus> quorum) {}
