package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/**
 * Reads from the partitions hosted on this broker. Reads near the log end run on the calling event loop, all others on
 * a bounded pool. Thread-safe because each fetch has its own state.
 */
public final class HostedFetchService implements FetchService {
    private final Vertx vertx;
    private final Clock clock;
    private final PartitionLookup lookup;
    private final LeadershipCheck leadership;
    private final ReplicaSelector replicaSelector;
    private final BlockingPool coldReads;
    private final Optional<ReadSource> readSource;

    /**
     * Creates the service.
     *
     * @param replicaSelector selects the preferred read replica
     * @param coldReads the pool for reads that may block on disk; its queue is bounded by the fetches in flight
     * @param readSource reads records that are only in remote storage; empty if this broker has none
     */
    public HostedFetchService(
            Vertx vertx,
            Clock clock,
            HostedPartitions directory,
            ClusterView cluster,
            LeadershipCheck leadership,
            ReplicaSelector replicaSelector,
            BlockingPool coldReads,
            Optional<ReadSource> readSource) {
        this.vertx = vertx;
        this.clock = clock;
        this.lookup = new PartitionLookup(directory, cluster);
        this.leadership = leadership;
        this.replicaSelector = replicaSelector;
        this.coldReads = coldReads;
        this.readSource = readSource;
    }

    @Override
    public Future<List<Outcome<FetchedPartition>>> fetch(FetchCommand command) {
        Context caller = vertx.getOrCreateContext();
        WaitingFetch fetch = new WaitingFetch(
                command, lookup, leadership, replicaSelector, readSource, vertx, caller, coldReads, clock);
        if (Vertx.currentContext() == null) {
            caller.runOnContext(ignored -> fetch.read(false));
        } else {
            fetch.read(false);
        }
        return fetch.outcomes();
    }
}
