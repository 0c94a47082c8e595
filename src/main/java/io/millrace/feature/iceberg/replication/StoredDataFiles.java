package io.millrace.feature.iceberg.replication;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.BlockingAwait;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks the running brokers which data files are on their disks. Thread-safe because it has no state of its own. */
final class StoredDataFiles {
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final LocalDataFiles files;
    private final BlockingPool pool;

    StoredDataFiles(ClusterView cluster, PeerCalls peers, LocalDataFiles files, BlockingPool pool) {
        this.cluster = cluster;
        this.peers = peers;
        this.files = files;
        this.pool = pool;
    }

    /** Starts serving requests from other brokers. */
    Future<Void> serve() {
        return peers.serve(
                FileListRequests.STORED,
                uuids -> pool.run(() -> Outcome.done(listLocally(uuids)))
                        .otherwise(failure -> Outcome.refused(
                                Reason.STORAGE_ERROR, "Failed to list data files: " + failure.getMessage())));
    }

    private Map<String, Map<String, Long>> listLocally(Set<String> uuids) throws IOException {
        Map<String, Map<String, Long>> listing = new HashMap<>();
        for (String table : files.tables()) {
            if (uuids.contains(table)) {
                listing.put(table, files.sizes(table));
            }
        }
        return listing;
    }

    /** Collects an inventory of the tables, and evaluates it off the event loop. */
    <T> Future<T> query(List<TableFileSet> tables, Function<FileInventory, T> evaluation) {
        Set<String> uuids = tables.stream().map(TableFileSet::uuid).collect(Collectors.toSet());
        List<Integer> brokers = cluster.image().reachableNodeIds();
        return peers.callEach(brokers, FileListRequests.STORED, uuids, FileListRequests.TIMEOUT_MS)
                .compose(listings -> {
                    List<Integer> unresponsive = brokers.stream()
                            .filter(broker -> !listings.containsKey(broker))
                            .toList();
                    return pool.run(() -> evaluation.apply(new FileInventory(listings, unresponsive)));
                });
    }

    /** Returns an inventory of one table. The calling thread must be allowed to block. */
    FileInventory await(TableFileSet table) throws IOException {
        return BlockingAwait.await(
                query(List.of(table), inventory -> inventory), "the brokers that store table " + table.name());
    }
}
