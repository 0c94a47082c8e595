package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.files.ReplicateDataFileRequest;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Reconciles this broker's data files with the cluster's tables: fetches missing replicas and deletes unreferenced
 * files. Immutable.
 */
public final class DataFileReconciler {
    private final ReferencedDataFiles referencedFiles;
    private final DataFileFetcher fetcher;
    private final OrphanFileCleaner orphanCleaner;
    private final BlockingPool pool;
    private final BlockingPool replicationPool;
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
        this.replicationPool = new BlockingPool(vertx, "millrace-table-handovers", 2);
        this.peers = peers;
        this.referencedFiles = new ReferencedDataFiles(cluster, shards, peers, nodeId);
        this.fetcher = new DataFileFetcher(vertx, referencedFiles, files, everywhere, pool, replicationPool);
        this.orphanCleaner = new OrphanFileCleaner(vertx, clock, referencedFiles, files, pool);
    }

    /** Starts the periodic tasks. Returns a handle that stops them and waits for work in progress. */
    public Runnable start() {
        referencedFiles.serve().await();
        peers.serve(ReplicateDataFileRequest.KIND, fetcher::replicate).await();
        Runnable endCopies = fetcher.start();
        Runnable endSweep = orphanCleaner.start();
        return () -> {
            endCopies.run();
            endSweep.run();
            Future.all(pool.drain(), replicationPool.drain()).await();
        };
    }
}
