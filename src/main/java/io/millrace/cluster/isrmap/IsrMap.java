package io.millrace.cluster.isrmap;

import io.millrace.common.TopicId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The latest report of each broker, including this one. Implementations are thread-safe and perform no I/O.
 *
 * <p>A broker has no report while it is not a cluster member, for a few seconds after it or the reader has started, or
 * if its version publishes none. A missing report therefore means "unknown", not "idle". A report always comes from the
 * broker's current process, but it can be old, so check {@link BrokerReport#ageMs}.
 */
public interface IsrMap {
    /** The time between two reports of a broker, and the period over which rates and latencies are measured. */
    long INTERVAL_MS = 5_000;

    /** The map of a standalone broker, which has no other broker to report to. */
    IsrMap EMPTY = (nodeId, topics) -> Optional.empty();

    /** Returns a broker's report with only its replicas of the given topics. Each call decodes those replicas. */
    Optional<BrokerReport> report(int nodeId, Predicate<TopicId> topics);

    /** Returns a broker's report with all its replicas. Do not call this on an event loop for a large broker. */
    default Optional<BrokerReport> report(int nodeId) {
        return report(nodeId, topic -> true);
    }

    /** Returns a broker's report with only the replicas that had traffic in the last interval. */
    default Optional<BrokerReport> withTraffic(int nodeId) {
        return report(nodeId)
                .map(all -> new BrokerReport(
                        nodeId,
                        all.ageMs(),
                        all.status(),
                        all.replicas().stream()
                                .filter(ReplicaReport::hasTraffic)
                                .toList()));
    }

    /** Returns a broker's report without its replicas. */
    default Optional<BrokerReport> summary(int nodeId) {
        return report(nodeId, topic -> false);
    }
}
