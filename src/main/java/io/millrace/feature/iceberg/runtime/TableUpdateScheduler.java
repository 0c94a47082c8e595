package io.millrace.feature.iceberg.runtime;

import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.TableSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final long ROUND_MS = 250;
    private static final long MOST_BETWEEN_LOOKS_MS = 10_000;

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final Function<TopicRegistration, TableSettings> settings;
    private final TableShards shards;
    private final TableUpdater turns;
    private final Context context;
    private final Map<TopicId, TopicJob> jobs = new HashMap<>();
    private final Deque<TopicJob> queue = new ArrayDeque<>();
    private final Map<TopicId, TableLag> standings = new ConcurrentHashMap<>();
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
            TableUpdater.Ports ports) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.settings = settings;
        this.shards = shards;
        this.context = vertx.getOrCreateContext();
        this.turns = new TableUpdater(context, clock, shards, ports);
    }

    public void start() {
        context.runOnContext(ignored -> timer = vertx.setPeriodic(ROUND_MS, round -> look()));
    }

    /** Stops starting new cycles. Completes when the current cycle has finished. */
    public Future<Void> stop() {
        Promise<Void> stopped = Promise.promise();
        context.runOnContext(ignored -> {
            isStopped = true;
            vertx.cancelTimer(timer);
            turns.hurry();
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
            if (job == null || isStopped || job.isYoung(clock.nowNanos())) {
                fresh.complete();
                return;
            }
            job.await(fresh);
            long timeout = vertx.setTimer(Math.max(1, job.settings().loadTimeoutMs()), late -> fresh.tryComplete());
            fresh.future().onComplete(done -> vertx.cancelTimer(timeout));
            if (job.queue()) {
                queue.addFirst(job);
            }
            turns.hurry();
            next();
        });
        return fresh.future();
    }

    /**
     * Returns the lag of a table that this broker coordinates. If its topic was deleted, returns the status of the new
     * topic with the same name.
     */
    TableLag standing(TopicId topic, String name) {
        TableLag known = standings.get(topic);
        return known != null
                ? known
                : standings.values().stream()
                        .filter(standing -> standing.table().equals(name))
                        .findFirst()
                        .orElse(TableLag.UNKNOWN);
    }

    /** Returns the lag of all tables that this broker coordinates. May be called from any thread. */
    public List<TableLag> standings() {
        return List.copyOf(standings.values());
    }

    private @Nullable TopicJob newJob(TopicId id) {
        return cluster.image()
                .topic(id)
                .filter(topic -> settings.apply(topic).enabled())
                .map(topic -> new TopicJob(topic, settings.apply(topic), clock.nowNanos()))
                .orElse(null);
    }

    private void look() {
        Map<TopicId, TopicRegistration> wanted = new HashMap<>();
        for (TopicRegistration topic : cluster.image().topicsById().values()) {
            if (topic.overrides().containsKey("table.enable")
                    && settings.apply(topic).enabled()) {
                wanted.put(topic.id(), topic);
            }
        }
        if (!wanted.isEmpty() && cluster.image().topic(InternalTopics.TABLES).isEmpty()) {
            makeTopic();
            return;
        }
        jobs.keySet()
                .removeIf(topic -> !wanted.containsKey(topic)
                        || !shards.isLedHere(wanted.get(topic).name()));
        standings.keySet().retainAll(jobs.keySet());
        wanted.values().stream().filter(topic -> shards.isLedHere(topic.name())).forEach(topic -> {
            TopicJob job = jobs.computeIfAbsent(topic.id(), this::newJob);
            if (job != null) {
                job.update(topic, settings.apply(topic));
                if (job.isDue(clock.nowNanos()) && job.queue()) {
                    queue.add(job);
                }
            }
        });
        next();
    }

    private void makeTopic() {
        if (!isBusy) {
            isBusy = true;
            Future.succeededFuture()
                    .compose(begun -> shards.ensure())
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
        if (!job.equals(jobs.get(job.topic().id()))) {
            waiting.forEach(Promise::tryComplete);
            next();
            return;
        }
        isBusy = true;
        // Inside compose, so that an exception fails this job instead of leaving isBusy set.
        Future.succeededFuture()
                .compose(begun -> turns.turn(job, this::isSomebodyElseWaiting))
                .onComplete(turn -> context.runOnContext(ignored -> {
                    long nowNanos = clock.nowNanos();
                    if (turn.failed()) {
                        failed(job, turn.cause(), nowNanos);
                        waiting.forEach(job::await);
                    } else if (turn.result()) {
                        // The backlog did not fit in one commit.
                        job.succeed(0, nowNanos);
                        waiting.forEach(job::await);
                        if (job.queue()) {
                            queue.add(job);
                        }
                    } else {
                        long betweenMs =
                                Math.min(MOST_BETWEEN_LOOKS_MS, job.settings().maxLagMs() / 4);
                        job.succeed(betweenMs * 1_000_000, nowNanos);
                        waiting.forEach(Promise::tryComplete);
                    }
                    standings.put(job.topic().id(), job.standing(nowNanos));
                    end();
                }));
    }

    private boolean isSomebodyElseWaiting() {
        return queue.stream().anyMatch(TopicJob::isAwaited);
    }

    private void failed(TopicJob job, Throwable cause, long nowNanos) {
        boolean isExpected = TableException.isExpected(cause);
        String why = TableException.describe(cause);
        if (job.fail(why, nowNanos)) {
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
