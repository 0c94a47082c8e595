package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.TopicConfig;
import io.millrace.feature.iceberg.coordinator.SnapshotRetention;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableHead;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.merge.MergePlan;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the tables that this broker coordinates: expires snapshots, applies retention and merges small files.
 * Handles one table at a time, concurrently with the commits of new records. Confined to its context.
 */
public final class TableMaintenance {
    private static final Logger log = LoggerFactory.getLogger(TableMaintenance.class);
    private static final long INTERVAL_MS = 10_000;
    /** The backoff after a failed merge, whose retry is just as expensive. */
    private static final long BACKOFF_NANOS = 60_000_000_000L;

    /** Merges of one table in a round, so that a busy table does not hold up the others. */
    private static final int MERGES_PER_ROUND = 8;

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final Function<TopicRegistration, TopicConfig> configs;
    private final TableShards shards;
    private final Context context;
    private final BlockingPool pool;
    private final TableUpdater.Dependencies ports;
    private final TableMerges merges;

    /** At most one retry per table; further requests share its result. */
    private final Map<TopicId, Future<TopicTable>> retries = new HashMap<>();

    private final Map<TopicId, Long> backoffUntilNanos = new HashMap<>();
    /** The tables that this broker coordinated in the last round. */
    private volatile List<TableHead> heads = List.of();

    private boolean isBusy;
    private boolean isStopped;
    private long timer;
    private final Promise<Void> idle = Promise.promise();

    /** @param pool a single thread on which files are merged and rejected records are retried */
    public TableMaintenance(
            Vertx vertx,
            Clock clock,
            ClusterView cluster,
            Function<TopicRegistration, TopicConfig> configs,
            TableShards shards,
            BlockingPool pool,
            TableUpdater.Dependencies ports) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.configs = configs;
        this.shards = shards;
        this.context = vertx.getOrCreateContext();
        this.pool = pool;
        this.ports = ports;
        this.merges = new TableMerges(pool, shards, ports);
    }

    public void start() {
        context.runOnContext(ignored -> timer = vertx.setPeriodic(INTERVAL_MS, round -> startRound()));
    }

    /** Stops maintenance. Completes when the work in progress has finished. */
    public Future<Void> stop() {
        context.runOnContext(ignored -> {
            isStopped = true;
            vertx.cancelTimer(timer);
            if (!isBusy) {
                idle.tryComplete();
            }
        });
        return idle.future();
    }

    /**
     * Returns alerts for this broker's tables that recently lost records permanently. May be called from any thread.
     */
    public List<TableAlert> dataLossAlerts(long nowMs) {
        return heads.stream()
                .flatMap(table -> TableLoss.alertFor(table, nowMs).stream())
                .toList();
    }

    private void startRound() {
        if (isBusy) {
            return;
        }
        isBusy = true;
        backoffUntilNanos.values().removeIf(untilNanos -> clock.nowNanos() - untilNanos >= 0);
        // Steps run inside compose, so that an exception fails one step instead of leaving isBusy set.
        Future.succeededFuture()
                .compose(begun -> shards.tables())
                .onComplete(answers -> context.runOnContext(ignored -> {
                    Deque<TopicTable> tables = new ArrayDeque<>();
                    if (answers.succeeded()) {
                        answers.result().values().forEach(tables::addAll);
                        heads = tables.stream().map(TopicTable::head).toList();
                    }
                    next(tables);
                }));
    }

    private void next(Deque<TopicTable> tables) {
        TopicTable table = isStopped ? null : tables.poll();
        if (table == null) {
            isBusy = false;
            if (isStopped) {
                idle.tryComplete();
            }
            return;
        }
        Future.succeededFuture(table)
                .compose(this::maintain)
                .onComplete(kept -> context.runOnContext(ignored -> {
                    if (kept.failed()) {
                        if (TableException.isExpected(kept.cause())) {
                            log.info(
                                    "Maintenance of table {} is postponed: {}",
                                    table.head().name(),
                                    kept.cause().getMessage());
                        } else {
                            log.warn(
                                    "Maintenance of table {} failed and will be retried",
                                    table.head().name(),
                                    kept.cause());
                        }
                    }
                    next(tables);
                }));
    }

    private Future<?> maintain(TopicTable table) {
        Optional<TopicRegistration> topic = cluster.image().topic(table.topic());
        if (topic.isEmpty() || topic.get().name().equals(table.head().name())) {
            return tidy(table, topic);
        }
        String oldName = table.head().name();
        String newName = topic.get().name();
        return ports.moves().move(table, newName).compose(moved -> {
            if (moved instanceof Outcome.Refused<?>) {
                log.info(
                        "Table {} cannot be renamed to {} yet: {}",
                        oldName,
                        newName,
                        moved.error().message());
                return tidy(table, Optional.empty()).map(table);
            }
            log.info("Renamed table {} to {}, as its topic was restored under that name", oldName, newName);
            return Future.succeededFuture(table);
        });
    }

    private Future<?> tidy(TopicTable table, Optional<TopicRegistration> topic) {
        long retentionMs =
                topic.map(configs).map(config -> config.table().retentionMs()).orElse(-1L);
        return shards.submit(
                        table.head().name(),
                        new TableCommand.CleanUp(
                                table.topic(),
                                SnapshotRetention.scaledFor(
                                        heads.size(), table.head().endOffsets().size()),
                                retentionMs))
                .map(TableUpdater::valueOrThrow)
                .map(TableUpdater::valueOrThrow)
                .compose(tidy -> backoffUntilNanos.containsKey(table.topic())
                        ? Future.succeededFuture()
                        : merges.splitDeletes(tidy)
                                .compose(split -> merge(split, retentionMs, MERGES_PER_ROUND))
                                .onFailure(failure -> context.runOnContext(ignored ->
                                        backoffUntilNanos.put(table.topic(), clock.nowNanos() + BACKOFF_NANOS))));
    }

    private Future<TopicTable> merge(TopicTable table, long retentionMs, int mergesLeft) {
        List<TableFile> rows = MergePlan.of(table.rows(), table.head().isUpsert(), retentionMs);
        boolean isRejected = rows.isEmpty() && !retries.containsKey(table.topic());
        List<TableFile> files = isRejected ? MergePlan.of(table.rejected(), false, retentionMs) : rows;
        if (files.isEmpty() || mergesLeft == 0 || isStopped) {
            return Future.succeededFuture(table);
        }
        return Future.<TopicTable>future(merged -> merges.merge(table, files, isRejected)
                        .onComplete(result -> context.runOnContext(ignored -> merged.handle(result))))
                .compose(merged -> merge(merged, retentionMs, mergesLeft - 1));
    }

    /** Translates the rejected records again. */
    Future<TopicTable> retry(TopicRegistration topic, TopicTable table) {
        if (table.head().isUpsert()) {
            return Future.failedFuture(
                    new TableException("Table " + table.head().name()
                            + " has one row per key (table.mode=latest), and newer records may exist for the keys of its"
                            + " rejected records. To rebuild the table, run: millrace table drop "
                            + table.head().name()));
        }
        return Future.future(promise -> context.runOnContext(ignored -> retries.computeIfAbsent(
                        table.topic(),
                        id -> Future.succeededFuture()
                                .compose(begun -> new TableRetry(context, pool, shards, ports, topic, table).run())
                                .recover(failure -> retryFailed(table, failure))
                                .andThen(done -> context.runOnContext(later -> retries.remove(id))))
                .onComplete(promise)));
    }

    private static Future<TopicTable> retryFailed(TopicTable table, Throwable failure) {
        log.warn("The retry for table {} failed", table.head().name(), failure);
        return Future.failedFuture(new TableException(TableException.describe(failure)));
    }
}
