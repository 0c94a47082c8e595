package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the updates of the tables that this broker coordinates, one at a time, prioritizing tables that a client is
 * loading. Confined to one context, except for the state published in concurrent maps.
 */
public final class TableUpdateScheduler {
    private static final Logger log = LoggerFactory.getLogger(TableUpdateScheduler.class);

    private static final long INTERVAL_MS = 250;
    private static final long MAX_POLL_INTERVAL_MS = 10_000;

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final Function<TopicRegistration, TableSettings> settings;
    private final TableShards shards;
    private final TableUpdater updater;
    private final Context context;
    private final Map<TopicId, TopicJob> jobs = new HashMap<>();
    private final Deque<TopicJob> queue = new ArrayDeque<>();
    private final Map<TopicId, TableLag> lags = new ConcurrentHashMap<>();
    private boolean isBusy;
    private boolean isStopped;
    private long timer;
    private Promise<Void> idle = Promise.promise();

    public TableUpdateScheduler(
            Vertx vertx,
            Clock clock,
            ClusterView cluster,
            Function<TopicRegistration, TableSettings> settings,
            TableShards shards,
            TableUpdater.Dependencies ports) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.settings = settings;
        this.shards = shards;
        this.context = vertx.getOrCreateContext();
        this.updater = new TableUpdater(context, clock, shards, ports);
    }

    public void start() {
        context.runOnContext(ignored -> timer = vertx.setPeriodic(INTERVAL_MS, round -> poll()));
    }

    /** Stops starting new cycles. Completes when the current cycle has finished. */
    public Future<Void> stop() {
        Promise<Void> stopped = Promise.promise();
        context.runOnContext(ignored -> {
            isStopped = true;
            vertx.cancelTimer(timer);
            jobs.values().forEach(this::abandon);
            updater.finishEarly();
            if (!isBusy) {
                idle.tryComplete();
            }
            idle.future().onComplete(stopped);
        });
        return stopped.future();
    }

    /**
     * Commits the topic's current records to its table. Fails with a {@link TableException} if the load timeout expires first.
     *
     * @param tableUuid empty if the table does not exist yet
     */
    Future<Void> refresh(TopicId topic, Optional<String> tableUuid) {
        Promise<Void> fresh = Promise.promise();
        context.runOnContext(ignored -> {
            TopicRegistration enabled = enabledTopic(topic).orElse(null);
            if (enabled == null) {
                fresh.complete();
                return;
            }
            TopicJob job = jobFor(enabled);
            if (tableUuid.filter(uuid -> job.isFresh(uuid, clock.nowNanos())).isPresent()) {
                fresh.complete();
                return;
            }
            job.loads().add(fresh);
            if (job.settings().loadTimeoutMs() == 0) {
                fresh.complete();
            } else {
                long timeout = vertx.setTimer(
                        job.settings().loadTimeoutMs(), late -> fresh.tryFail(new TableException(job.describeDelay())));
                fresh.future().onComplete(done -> vertx.cancelTimer(timeout));
            }
            if (isStopped) {
                abandon(job);
                return;
            }
            enqueue(job);
            updater.finishEarly();
            next();
        });
        return fresh.future();
    }

    /** Ends the loads of a table that this broker no longer updates. */
    private void abandon(TopicJob job) {
        if (enabledTopic(job.topic().id()).isEmpty()) {
            job.loads().endAll(Promise::tryComplete);
        } else {
            TableException moved = new TableException(
                    "The coordinator of table " + job.topic().name() + " is changing. Retry shortly.");
            job.loads().endAll(load -> load.tryFail(moved));
        }
    }

    private void enqueue(TopicJob job) {
        if (job.markQueued()) {
            queue.add(job);
        }
    }

    /**
     * Returns the lag of a table that this broker coordinates. If its topic was deleted, returns the status of the new
     * topic with the same name.
     */
    TableLag lag(TopicId topic, String name) {
        TableLag known = lags.get(topic);
        return known != null
                ? known
                : lags.values().stream()
                        .filter(standing -> standing.table().equals(name))
                        .findFirst()
                        .orElse(TableLag.UNKNOWN);
    }

    /** Returns the lag of all tables that this broker coordinates. May be called from any thread. */
    public List<TableLag> lags() {
        return List.copyOf(lags.values());
    }

    /** Returns the topic's job, with its current configs. */
    private TopicJob jobFor(TopicRegistration topic) {
        TableSettings now = settings.apply(topic);
        TopicJob job = jobs.computeIfAbsent(topic.id(), id -> new TopicJob(topic, now, clock.nowNanos()));
        job.update(topic, now);
        return job;
    }

    private Optional<TopicRegistration> enabledTopic(TopicId id) {
        return cluster.image().topic(id).filter(topic -> settings.apply(topic).enabled());
    }

    private void poll() {
        Map<TopicId, TopicRegistration> wanted = new HashMap<>();
        for (TopicRegistration topic : cluster.image().topicsById().values()) {
            if (topic.overrides().containsKey("table.enable")
                    && settings.apply(topic).enabled()) {
                wanted.put(topic.id(), topic);
            }
        }
        if (!wanted.isEmpty() && cluster.image().topic(InternalTopics.TABLES).isEmpty()) {
            createStateTopic();
            return;
        }
        wanted.values().removeIf(topic -> !shards.isLocalLeader(topic.name()));
        jobs.values().stream()
                .filter(job -> !wanted.containsKey(job.topic().id()))
                .forEach(this::abandon);
        jobs.keySet().retainAll(wanted.keySet());
        lags.keySet().retainAll(jobs.keySet());
        wanted.values().stream()
                .map(this::jobFor)
                .filter(job -> job.isDue(clock.nowNanos()))
                .forEach(this::enqueue);
        next();
    }

    private void createStateTopic() {
        if (!isBusy) {
            isBusy = true;
            Future.succeededFuture()
                    .compose(begun -> shards.ensureTopic())
                    .onComplete(made -> context.runOnContext(ignored -> {
                        if (made.failed() || made.result() instanceof Outcome.Refused) {
                            log.debug("Cannot create {} yet: {}", InternalTopics.TABLES, made);
                        }
                        end();
                    }));
        }
    }

    private void next() {
        if (isBusy || isStopped || queue.isEmpty()) {
            return;
        }
        TopicJob job = queue.stream()
                .filter(each -> !each.loads().isEmpty())
                .findFirst()
                .orElseGet(queue::element);
        queue.remove(job);
        job.beginCycle(clock.nowNanos());
        // A cycle creates the table if it was dropped, so it must not use the configs of the last poll.
        TopicRegistration topic = enabledTopic(job.topic().id()).orElse(null);
        if (topic == null || !job.equals(jobs.get(topic.id()))) {
            abandon(job);
            next();
            return;
        }
        job.update(topic, settings.apply(topic));
        isBusy = true;
        // Inside compose, so that an exception fails this job instead of leaving isBusy set.
        Future.succeededFuture()
                .compose(begun -> updater.runCycle(job, () -> hasOtherLoads(job)))
                .onComplete(turn -> context.runOnContext(ignored -> {
                    long nowNanos = clock.nowNanos();
                    if (turn.failed()) {
                        failed(job, turn.cause(), nowNanos);
                    } else {
                        succeeded(job, turn.result(), nowNanos);
                    }
                    lags.put(job.topic().id(), job.tableLag(nowNanos));
                    end();
                }));
    }

    private boolean hasOtherLoads(TopicJob running) {
        return queue.stream()
                .anyMatch(job -> !job.equals(running) && !job.loads().isEmpty());
    }

    /** @param isPartial whether the cycle's records did not fit in one commit */
    private void succeeded(TopicJob job, boolean isPartial, long nowNanos) {
        if (!isPartial) {
            job.loads().completeCurrent();
        }
        boolean hasMore = isPartial || job.loads().isLimited() || !job.loads().isEmpty();
        long betweenMs =
                hasMore ? 0 : Math.min(MAX_POLL_INTERVAL_MS, job.settings().maxLagMs() / 4);
        job.onSuccess(betweenMs * 1_000_000, nowNanos);
        if (hasMore) {
            enqueue(job);
        }
    }

    private void failed(TopicJob job, Throwable cause, long nowNanos) {
        boolean isExpected = TableException.isExpected(cause);
        String why = TableException.describe(cause);
        if (job.onFailure(why, nowNanos)) {
            log.warn("Failed to update table {}. Retrying: {}", job.topic().name(), why, isExpected ? null : cause);
        }
    }

    private void end() {
        isBusy = false;
        if (isStopped) {
            idle.tryComplete();
        } else {
            next();
        }
    }
}
