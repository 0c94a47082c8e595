package io.millrace.feature.iceberg.runtime;

import static io.millrace.feature.iceberg.runtime.TableUpdater.valueOrThrow;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.BlockingAwait;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.files.FilePart;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.files.ReplicateDataFileRequest;
import io.millrace.feature.iceberg.runtime.ReferencedDataFiles.References;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the data files for which this broker is a replica, so that a table stays readable while the broker that wrote
 * them is down. Thread-safe because rounds never overlap.
 */
final class DataFileFetcher {
    private static final Logger log = LoggerFactory.getLogger(DataFileFetcher.class);

    private static final long INTERVAL_MS = 5_000;
    private static final int MAX_FAILURES = 3;

    private final Vertx vertx;
    private final ReferencedDataFiles referencedFiles;
    private final LocalDataFiles files;
    private final DataFiles clusterFiles;
    private final BlockingPool pool;
    private final BlockingPool replicationPool;

    /** The files that are being fetched. */
    private final Set<ReplicateDataFileRequest> inFlight = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile boolean isStopped;

    /**
     * @param pool a single thread for background fetches
     * @param replicationPool the threads for fetches that a writer is waiting for
     */
    DataFileFetcher(
            Vertx vertx,
            ReferencedDataFiles referencedFiles,
            LocalDataFiles files,
            DataFiles clusterFiles,
            BlockingPool pool,
            BlockingPool replicationPool) {
        this.vertx = vertx;
        this.referencedFiles = referencedFiles;
        this.files = files;
        this.clusterFiles = clusterFiles;
        this.pool = pool;
        this.replicationPool = replicationPool;
    }

    /** Starts the periodic rounds. Returns a handle that stops them. */
    Runnable start() {
        long timer = vertx.setPeriodic(INTERVAL_MS, round -> {
            if (isBusy.compareAndSet(false, true)) {
                Future.succeededFuture()
                        .compose(begun -> referencedFiles.query())
                        .compose(heard -> pool.run(() -> fetch(heard)))
                        .onComplete(done -> {
                            isBusy.set(false);
                            if (done.failed()) {
                                log.info(
                                        "Replication of data files failed and will be retried: {}",
                                        done.cause().getMessage());
                            }
                        });
            }
        });
        return () -> {
            isStopped = true;
            vertx.cancelTimer(timer);
        };
    }

    /** Fetches a new file at the request of the broker that wrote it, and responds once it is stored. */
    Future<Outcome<Boolean>> replicate(ReplicateDataFileRequest call) {
        return replicationPool
                .run(() -> {
                    if (!files.has(call.table(), call.name())) {
                        fetch(call.table(), call.name());
                    }
                    return Outcome.done(files.has(call.table(), call.name()));
                })
                .otherwise(failure -> Outcome.refused(
                        Reason.STORAGE_ERROR,
                        "Failed to replicate data file " + call.name() + ": " + failure.getMessage()));
    }

    /** A file whose replicas are all down is skipped. Several such failures end the round. */
    private int fetch(References heard) throws IOException {
        int fetched = 0;
        int failed = 0;
        for (Map.Entry<String, Set<String>> table : heard.names().entrySet()) {
            for (String name : table.getValue()) {
                if (isStopped || files.has(table.getKey(), name)) {
                    continue;
                }
                try {
                    fetch(table.getKey(), name);
                    fetched++;
                } catch (IOException | TableException away) {
                    failed++;
                    if (failed == MAX_FAILURES) {
                        throw away;
                    }
                }
            }
        }
        return fetched;
    }

    private void fetch(String table, String name) throws IOException {
        ReplicateDataFileRequest file = new ReplicateDataFileRequest(table, name);
        if (!inFlight.add(file)) {
            throw new IOException("a transfer is already in progress");
        }
        try {
            download(table, name);
        } finally {
            inFlight.remove(file);
        }
    }

    private void download(String table, String name) throws IOException {
        try (OutputStream copy = files.openReplica(table, name)) {
            long position = 0;
            long sizeBytes = Long.MAX_VALUE;
            while (position < sizeBytes) {
                FilePart part = valueOrThrow(BlockingAwait.await(
                        clusterFiles.read(table, name, position, DataFiles.MAX_PART_BYTES),
                        "the broker that stores " + name));
                byte[] bytes = new byte[part.bytes().remaining()];
                part.bytes().duplicate().get(bytes);
                if (bytes.length == 0) {
                    throw new IOException(
                            "Data file " + name + " is truncated at byte " + position + " of " + part.sizeBytes());
                }
                copy.write(bytes);
                position += bytes.length;
                sizeBytes = part.sizeBytes();
            }
        }
        files.commitReplica(table, name);
    }
}
