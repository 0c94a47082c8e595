package io.millrace.tables;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.peer.PeerCalls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Reconciles this broker's data files with the cluster's tables: fetches missing replicas and deletes unreferenced
 * files. Immutable.
 */
public final class FileUpkeep {
    private final KnownFiles known;
    private final FileCopies copies;
    private final FileSweep sweep;
    private final BlockingPool pool;
    private final BlockingPool handovers;
    private final PeerCalls peers;

    public FileUpkeep(
            Vertx vertx,
            Clock clock,
            ClusterView cluster,
            TableShards shards,
            DataFolder files,
            DataFiles everywhere,
            PeerCalls peers,
            int nodeId) {
        this.pool = new BlockingPool(vertx, "millrace-table-files", 1);
        this.handovers = new BlockingPool(vertx, "millrace-table-handovers", 2);
        this.peers = peers;
        this.known = new KnownFiles(cluster, shards, peers, nodeId);
        this.copies = new FileCopies(vertx, known, files, everywhere, pool, handovers);
        this.sweep = new FileSweep(vertx, clock, known, files, pool);
    }

    /** Starts the periodic tasks. Returns a handle that stops them and waits for work in progress. */
    public Runnable start() {
        known.serve().await();
        peers.serve(KeepCall.KIND, copies::keep).await();
        Runnable endCopies = copies.start();
        Runnable endSweep = sweep.start();
        return () -> {
            endCopies.run();
            endSweep.run();
            Future.all(pool.drain(), handovers.drain()).await();
        };
    }
}
