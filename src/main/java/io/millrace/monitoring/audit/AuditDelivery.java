package io.millrace.monitoring.audit;

import io.millrace.partition.waiting.BackgroundScheduler;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.security.audit.AuditLog;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for new audit events every 100 ms and writes them, so a killed broker may lose the events of that interval. The
 * file and the topic are written independently. Confined to its own context; blocking disk I/O and event formatting run
 * on a dedicated thread.
 */
public final class AuditDelivery {
    private static final Logger log = LoggerFactory.getLogger(AuditDelivery.class);
    private static final long POLL_INTERVAL_MS = 100;
    private static final long AGGREGATE_INTERVAL_MS = 1_000;
    private static final long SHUTDOWN_TIMEOUT_MS = 2_000;

    private final Vertx vertx;
    private final Context context;
    private final AuditLog auditLog;
    private final Optional<TopicDelivery> topic;
    private final Optional<FileDelivery> file;
    private final BlockingPool pool;
    private final List<Long> timers = new ArrayList<>();
    private Future<?> toTopic = Future.succeededFuture();
    private Future<?> toFile = Future.succeededFuture();
    private boolean isLate;

    public AuditDelivery(
            Vertx vertx,
            BackgroundScheduler scheduler,
            AuditLog auditLog,
            Optional<TopicDelivery> topic,
            Optional<FileDelivery> file) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.auditLog = auditLog;
        this.topic = topic;
        this.file = file;
        this.pool = scheduler.lane("The audit log", 1);
    }

    /** Starts polling. */
    public void start() {
        context.runOnContext(begin -> {
            timers.add(vertx.setPeriodic(POLL_INTERVAL_MS, tick -> poll()));
            timers.add(vertx.setPeriodic(AGGREGATE_INTERVAL_MS, tick -> emitAggregates()));
        });
    }

    private void emitAggregates() {
        pool.run(() -> {
                    auditLog.tick();
                    return true;
                })
                .onFailure(AuditDelivery::logFailure);
    }

    /**
     * Writes the pending events. Events that cannot be written within a few seconds are dropped and reported as lost.
     */
    public Future<Void> stop() {
        auditLog.flushAggregates();
        Promise<Void> ended = Promise.promise();
        context.runOnContext(end -> {
            timers.forEach(vertx::cancelTimer);
            vertx.setTimer(SHUTDOWN_TIMEOUT_MS, late -> {
                isLate = true;
                end(ended);
            });
            finish(ended);
        });
        return ended.future();
    }

    private void finish(Promise<Void> ended) {
        if (isLate) {
            return;
        }
        poll();
        Future.join(toFile, toTopic).onComplete(written -> {
            int waiting = pendingCount();
            if (waiting == 0) {
                end(ended);
            } else {
                vertx.setTimer(POLL_INTERVAL_MS, again -> finish(ended));
            }
        });
    }

    private void end(Promise<Void> ended) {
        if (ended.tryComplete() && pendingCount() > 0) {
            log.error("Failed to write {} audit log events before the broker shut down", pendingCount());
        }
    }

    private int pendingCount() {
        return topic.map(place -> place.events().pendingCount()).orElse(0)
                + file.map(place -> place.events().pendingCount()).orElse(0);
    }

    private void poll() {
        if (toFile.isComplete()) {
            toFile = toFile();
        }
        if (toTopic.isComplete()) {
            toTopic = toTopic();
        }
    }

    private Future<?> toFile() {
        return file.filter(place -> place.events().pendingCount() > 0)
                .<Future<?>>map(place -> pool.run(() -> {
                            place.deliver();
                            return true;
                        })
                        .onFailure(AuditDelivery::logFailure))
                .orElseGet(Future::succeededFuture);
    }

    private Future<?> toTopic() {
        return topic.filter(place -> place.events().pendingCount() > 0)
                .<Future<?>>map(place -> pool.run(() -> place.events().peekBatch())
                        .compose(place::deliver)
                        .onFailure(AuditDelivery::logFailure))
                .orElseGet(Future::succeededFuture);
    }

    private static void logFailure(Throwable failure) {
        log.error("Failed to write the audit log", failure);
    }
}
