package io.millrace.feature.iceberg.replication;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.files.ReplicateDataFileRequest;
import io.millrace.feature.iceberg.replication.FileListRequests.Selection;
import io.millrace.feature.iceberg.replication.ReferencedDataFiles.References;
import io.millrace.feature.iceberg.runtime.TableShards;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.BrokerDataCheck;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles this broker's data files with the cluster's tables: fetches those that are assigned to it, and deletes those
 * that have moved or are unreferenced. Thread-safe because all rounds run on one thread.
 */
public final class DataFileReconciler {
    private static final Logger log = LoggerFactory.getLogger(DataFileReconciler.class);

    private static final long INTERVAL_MS = 5_000;
    private static final long ORPHAN_INTERVAL_MS = 1_800_000;

    private final Vertx vertx;
    private final int nodeId;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final LocalDataFiles files;
    private final BlockingPool rounds;
    /** Fetches the new files that a commit is waiting for. */
    private final BlockingPool handovers;
    /** Separate from the rounds, which wait for listings. */
    private final BlockingPool listings;

    private final ReferencedDataFiles referenced;
    private final StoredDataFiles stored;
    private final DataFileFetcher fetcher;
    private final DataFileCleaner cleaner;
    private final MissingFileMonitor monitor;

    /** The UUIDs of the tables that failed in the last round, so that a lasting failure is logged once. */
    private Set<String> failing = Set.of();

    private volatile boolean isStopped;

    /** @param isLowOnSpace whether the disk that has the data files is low on space */
    public DataFileReconciler(
            BrokerContext broker,
            ClusterView cluster,
            TableShards shards,
            LocalDataFiles files,
            DataFiles clusterFiles,
            PeerCalls peers,
            BooleanSupplier isLowOnSpace) {
        this.vertx = broker.vertx();
        this.nodeId = broker.nodeId();
        this.cluster = cluster;
        this.peers = peers;
        this.files = files;
        this.rounds = broker.scheduler().lane("Table file replication", 1);
        this.handovers = broker.scheduler().lane("Table file handover", 2);
        this.listings = broker.scheduler().lane("Table file listing", 1);
        this.referenced = new ReferencedDataFiles(cluster, shards, peers);
        this.stored = new StoredDataFiles(cluster, peers, files, listings);
        this.fetcher = new DataFileFetcher(files, clusterFiles, stored, isLowOnSpace);
        this.cleaner = new DataFileCleaner(broker.clock(), files, stored);
        this.monitor = new MissingFileMonitor(cluster, referenced, stored);
    }

    public MissingFileMonitor monitor() {
        return monitor;
    }

    public BrokerDataCheck dataCheck() {
        return new TableDataCheck(cluster, referenced, stored);
    }

    /** Starts the periodic tasks. Returns a handle that stops them and waits for work in progress. */
    public Runnable start() {
        TimedWait.await(
                "table file replication to start",
                Future.all(
                        referenced.serve(),
                        stored.serve(),
                        peers.serve(ReplicateDataFileRequest.KIND, this::replicate)));
        List<Long> timers = List.of(
                repeat(
                        INTERVAL_MS,
                        "replicate data files",
                        () -> run(referenced::query, (uuids, references) -> reconcile(references))),
                repeat(INTERVAL_MS, "check for missing data files", monitor::check),
                repeat(
                        ORPHAN_INTERVAL_MS,
                        "delete unreferenced data files",
                        () -> run(referenced::queryTwice, cleaner::deleteOrphans)));
        return () -> {
            isStopped = true;
            timers.forEach(vertx::cancelTimer);
            TimedWait.await(
                    "table file replication to stop", Future.all(rounds.drain(), handovers.drain(), listings.drain()));
        };
    }

    /** Repeats a task while the cluster has tables. Its runs never overlap. */
    private long repeat(long intervalMs, String action, Supplier<Future<?>> task) {
        AtomicBoolean isBusy = new AtomicBoolean();
        return vertx.setPeriodic(intervalMs, timer -> {
            if (cluster.image().topic(InternalTopics.TABLES).isPresent() && isBusy.compareAndSet(false, true)) {
                Future.succeededFuture().compose(started -> task.get()).onComplete(result -> {
                    isBusy.set(false);
                    if (result.failed() && !isStopped) {
                        log.warn("Failed to {}. Retrying.", action, result.cause());
                    }
                });
            }
        });
    }

    /** Blocking work on the tables that this broker stores or is assigned. */
    @FunctionalInterface
    private interface Round {
        void run(Set<String> storedUuids, References references) throws IOException;
    }

    private Future<?> run(Function<Selection, Future<References>> query, Round round) {
        return rounds.run(() -> Set.copyOf(files.tables()))
                .compose(uuids -> query.apply(new Selection(nodeId, uuids))
                        .compose(references -> rounds.run(() -> {
                            round.run(uuids, references);
                            return references;
                        })));
    }

    private void reconcile(References references) {
        Set<String> failed = new HashSet<>();
        for (TableFileSet table : references.tables()) {
            try {
                reconcile(table);
            } catch (IOException failure) {
                failed.add(table.uuid());
                if (!failing.contains(table.uuid()) && !isStopped) {
                    log.warn(
                            "Failed to replicate the data files of table {}. Retrying: {}",
                            table.name(),
                            failure.getMessage());
                }
            }
        }
        failing = failed;
    }

    private void reconcile(TableFileSet table) throws IOException {
        if (isStopped) {
            return;
        }
        ClusterImage image = cluster.image();
        List<Integer> assigned = FileReplicaPlacement.assigned(image, table);
        BrokerRegistration own = image.brokers().get(nodeId);
        if (assigned.contains(nodeId)) {
            fetcher.fetchMissing(
                    table,
                    () -> !isStopped
                            && FileReplicaPlacement.assigned(cluster.image(), table)
                                    .contains(nodeId));
        } else if (image.topic(table.topic()).isPresent() || (own != null && own.draining())) {
            // Deleting a topic must not by itself lower the number of copies of its table.
            cleaner.deleteMoved(table, assigned);
        }
    }

    private Future<Outcome<Boolean>> replicate(ReplicateDataFileRequest file) {
        return handovers
                .run(() -> Outcome.done(fetcher.fetchNew(file)))
                .otherwise(failure -> Outcome.refused(
                        Reason.STORAGE_ERROR,
                        "Failed to replicate data file " + file.name() + ": " + failure.getMessage()));
    }
}
