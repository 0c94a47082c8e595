package io.millrace.monitoring;

import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.monitoring.clients.ClientRegistry;
import java.util.function.Supplier;

/** The diagnostic views of this broker, other than its exported metrics. Immutable; its parts are thread-safe. */
public record BrokerDiagnostics(
        NodeTotals totals,
        NodeHistory history,
        LocalReplicas replicas,
        LogTimes times,
        KeyRanking keys,
        PartitionInstances instances,
        Supplier<QuorumStatus> quorum,
        IsrMap isrMap,
        ClientRegistry clients) {}
