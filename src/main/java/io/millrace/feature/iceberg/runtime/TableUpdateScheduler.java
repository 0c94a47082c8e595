package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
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
import org.jspecify.annotations.Nullable;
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
            updater.finishEarly();
            if (!isBusy) {
                idle.tryComplete();
            }
            idle.future().onComplete(stopped);
        });
        return stopped.future();
    }

    /** Commits the topic's current records to its table. Completes when that is done or the load timeout expires. */
    Future<Void> refresh(TopicId topic) {
        Promise<Void> fresh = Promise.promise();
        context.runOnContext(ignored -> {
            TopicJob job = jobs.computeIfAbsent(topic, this::newJob);
            if (job == null || isStopped || job.isFresh(clock.nowNanos())) {
                fresh.complete();
                return;
            }
            job.addWaiter(fresh);
            long timeout = vertx.setTimer(Math.max(1, job.settings().loadTimeoutMs()), late -> fresh.tryComplete());
            fresh.future().onComplete(done -> vertx.cancelTimer(timeout));
            if (job.markQueued()) {
                queue.addFirst(job);
            }
            updater.finishEarly();
            next();
        });
        return fresh.future();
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

    private @Nullable TopicJob newJob(TopicId id) {
        return enabledTopic(id)
                .map(topic -> new TopicJob(topic, settings.apply(topic), clock.nowNanos()))
                .orElse(null);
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
        jobs.keySet()
                .removeIf(topic -> !wanted.containsKey(topic)
                        || !shards.isLocalLeader(wanted.get(topic).name()));
        lags.keySet().retainAll(jobs.keySet());
        wanted.values().stream()
                .filter(topic -> shards.isLocalLeader(topic.name()))
                .forEach(topic -> {
                    TopicJob job = jobs.computeIfAbsent(topic.id(), this::newJob);
                    if (job != null) {
                        job.update(topic, settings.apply(topic));
                        if (job.isDue(clock.nowNanos()) && job.markQueued()) {
                            queue.add(job);
                        }
                    }
                });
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
        TopicJob job = isBusy || isStopped ? null : queue.poll();
        if (job == null) {
            return;
        }
        List<Promise<Void>> waiting = job.begin();
        // A cycle creates the table if it was dropped, so it must not use the configs of the last poll.
        TopicRegistration topic = enabledTopic(job.topic().id()).orElse(null);
        if (topic == null || !job.equals(jobs.get(topic.id()))) {
            waiting.forEach(Promise::tryComplete);
            next();
            return;
        }
        job.update(topic, settings.apply(topic));
        isBusy = true;
        // Inside compose, so that an exception fails this job instead of leaving isBusy set.
        Future.succeededFuture()
                .compose(begun -> updater.runCycle(job, this::hasOtherWaiters))
                .onComplete(turn -> context.runOnContext(ignored -> {
                    long nowNanos = clock.nowNanos();
                    if (turn.failed()) {
                        failed(job, turn.cause(), nowNanos);
                        waiting.forEach(job::addWaiter);
                    } else if (turn.result()) {
                        // The backlog did not fit in one commit.
                        job.onSuccess(0, nowNanos);
                        waiting.forEach(job::addWaiter);
                        if (job.markQueued()) {
                            queue.add(job);
                        }
                    } else {
                        long betweenMs =
                                Math.min(MAX_POLL_INTERVAL_MS, job.settings().maxLagMs() / 4);
                        job.onSuccess(betweenMs * 1_000_000, nowNanos);
                        waiting.forEach(Promise::tryComplete);
                    }
                    lags.put(job.topic().id(), job.tableLag(nowNanos));
                    end();
                }));
    }

    private boolean hasOtherWaiters() {
        return queue.stream().anyMatch(TopicJob::hasWaiters);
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
