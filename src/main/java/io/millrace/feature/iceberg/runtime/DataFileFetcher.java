package io.millrace.feature.iceberg.runtime;

import static io.millrace.feature.iceberg.runtime.TableUpdater.granted;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.feature.iceberg.runtime.ReferencedDataFiles.Known;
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

    private static final long ROUND_MS = 5_000;
    private static final int MOST_FAILURES = 3;

    private final Vertx vertx;
    private final ReferencedDataFiles known;
    private final LocalDataFiles files;
    private final DataFiles everywhere;
    private final BlockingPool pool;
    private final BlockingPool handovers;

    /** The files that are being fetched. */
    private final Set<ReplicateDataFileRequest> underWay = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile boolean isStopped;

    /**
     * @param pool a single thread for background fetches
     * @param handovers the threads for fetches that a writer is waiting for
     */
    DataFileFetcher(
            Vertx vertx,
            ReferencedDataFiles known,
            LocalDataFiles files,
            DataFiles everywhere,
            BlockingPool pool,
            BlockingPool handovers) {
        this.vertx = vertx;
        this.known = known;
        this.files = files;
        this.everywhere = everywhere;
        this.pool = pool;
        this.handovers = handovers;
    }

    /** Starts the periodic rounds. Returns a handle that stops them. */
    Runnable start() {
        long timer = vertx.setPeriodic(ROUND_MS, round -> {
            if (isBusy.compareAndSet(false, true)) {
                Future.succeededFuture()
                        .compose(begun -> known.ask())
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
    Future<Outcome<Boolean>> keep(ReplicateDataFileRequest call) {
        return handovers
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
    private int fetch(Known heard) throws IOException {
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
                    if (failed == MOST_FAILURES) {
                        throw away;
                    }
                }
            }
        }
        return fetched;
    }

    private void fetch(String table, String name) throws IOException {
        ReplicateDataFileRequest file = new ReplicateDataFileRequest(table, name);
        if (!underWay.add(file)) {
            throw new IOException("a transfer is already in progress");
        }
        try {
            copy(table, name);
        } finally {
            underWay.remove(file);
        }
    }

    private void copy(String table, String name) throws IOException {
        try (OutputStream copy = files.copy(table, name)) {
            long position = 0;
            long sizeBytes = Long.MAX_VALUE;
            while (position < sizeBytes) {
                FilePart part = granted(BlockingAwait.await(
                        everywhere.read(table, name, position, DataFiles.MAX_PART_BYTES),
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
        files.kept(table, name);
    }
}
