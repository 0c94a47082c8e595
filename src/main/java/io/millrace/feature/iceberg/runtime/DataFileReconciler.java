package io.millrace.feature.iceberg.runtime;

import io.millrace.metadata.ClusterView;
import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.cluster.rpc.PeerCalls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Reconciles this broker's data files with the cluster's tables: fetches missing replicas and deletes unreferenced
 * files. Immutable.
 */
public final class DataFileReconciler {
    private final ReferencedDataFiles known;
    private final DataFileFetcher copies;
    private final OrphanFileCleaner sweep;
    private final BlockingPool pool;
    private final BlockingPool handovers;
    private final PeerCalls peers;

    public DataFileReconciler(
            Vertx vertx,
            Clock clock,
            ClusterView cluster,
            TableShards shards,
            LocalDataFiles files,
            DataFiles everywhere,
            PeerCalls peers,
            int nodeId) {
        this.pool = new BlockingPool(vertx, "millrace-table-files", 1);
        this.handovers = new BlockingPool(vertx, "millrace-table-handovers", 2);
        this.peers = peers;
        this.known = new ReferencedDataFiles(cluster, shards, peers, nodeId);
        this.copies = new DataFileFetcher(vertx, known, files, everywhere, pool, handovers);
        this.sweep = new OrphanFileCleaner(vertx, clock, known, files, pool);
    }

    /** Starts the periodic tasks. Returns a handle that stops them and waits for work in progress. */
    public Runnable start() {
        known.serve().await();
        peers.serve(ReplicateDataFileRequest.KIND, copies::keep).await();
        Runnable endCopies = copies.start();
        Runnable endSweep = sweep.start();
        return () -> {
            endCopies.run();
            endSweep.run();
            Future.all(pool.drain(), handovers.drain()).await();
        };
    }
}
